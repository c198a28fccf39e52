/** The test of a level: the engine hands out the calls of many cases at once, and the sandbox answers them. */
import { ask, inLanguage } from '../engine';
import { t } from '../words';
import type { Batch, Course, Failed, Verdict } from './data';
import { type LoadError, Sandbox } from './sandbox';

function notLoaded(error: LoadError): Failed {
  const failed = { passed: false as const, step: 0, steps: [] };
  if (error.kind !== 'error') return { ...failed, summary: t(`level-page-${error.kind}`) };
  const { message, line } = error;
  return { ...failed, line, summary: line ? t('level-error-in-line', { line: String(line), message }) : t('level-error', { message }) };
}

/** Null if the engine has a problem, which it then shows, or if `onProgress` returns false. */
export async function testCode(course: Course, level: string, code: string, onProgress: (batch: Batch) => boolean): Promise<Verdict | null> {
  let sandbox = new Sandbox();
  try {
    // The engine is asked first. If its program has been stopped, the sandbox would not load either.
    const question = { ask: 'test', id: Math.random().toString(36).slice(2), ...inLanguage() };
    let answer = await ask<Batch | { verdict: Verdict }>({ ...question, level });
    const error = answer && (await sandbox.load(code, course.answer_call));
    if (error) return { ...notLoaded(error), loadingLog: sandbox.loadingLog };

    while (answer && 'calls' in answer) {
      if (!onProgress(answer)) return null;
      let answers = await sandbox.answer(answer.calls, answer.calls.length === 1);
      if (!answers) {
        // A fresh sandbox finds the call that does not return.
        sandbox.close();
        sandbox = new Sandbox();
        await sandbox.load(code, course.answer_call);
        answers = await sandbox.answer(answer.calls, true);
      }
      answer = await ask({ ...question, answers });
    }
    return answer?.verdict ?? null;
  } finally {
    sandbox.close();
  }
}
