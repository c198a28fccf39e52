/** Keeps secrets out of what leaves the page. The engine has the rule that says what may be one. */
import { engine } from './engine';
import { t } from './words';

const verdicts = new Map<string, boolean>();

/** True if any of these scripts or scenarios may contain a secret, or if the engine cannot say. */
export async function mayContainSecret(texts: string[]): Promise<boolean> {
  const unknown = texts.filter((text) => !verdicts.has(text));
  if (unknown.length) {
    const answer = (await engine.value?.({ ask: 'secrets', texts: unknown }).catch(() => null)) as { secrets?: boolean[] } | null | undefined;
    if (!answer?.secrets) return true;
    for (const [index, text] of unknown.entries()) verdicts.set(text, answer.secrets[index] ?? true);
  }
  return texts.some((text) => verdicts.get(text));
}

/** True if the texts have no secret, or if the user agrees that it goes into a link or a file. */
export async function mayLeavePage(texts: string[], way: 'link' | 'file'): Promise<boolean> {
  return !(await mayContainSecret(texts)) || confirm(t(way === 'link' ? 'page-secret-in-link' : 'page-secret-in-file'));
}
