/** Lessons: a question, a prediction, the run that answers it, and the reason. */
import { signal } from '@preact/signals';
import type { Lesson } from './data';
import { library, open } from './engine';
import { Row } from './Side';
import { jump, lesson, now, play, run, seconds } from './state';

const language = signal<'en' | 'ko'>(navigator.language.startsWith('ko') ? 'ko' : 'en');
const chosen = signal<number | null>(null);

const WORDS = {
  en: { lessons: 'Lessons', lesson: 'Lesson', prediction: 'What do you think?', right: 'Correct:', wrong: 'The answer is:', happens: 'What happens', why: 'Why', next: 'Next lesson', close: 'Close', other: '한국어' },
  ko: { lessons: '레슨', lesson: '레슨', prediction: '어떻게 될까요?', right: '맞습니다:', wrong: '정답은:', happens: '실제로 일어난 일', why: '이유', next: '다음 레슨', close: '닫기', other: 'English' },
} as const;

async function begin(number: number, lessons: Lesson[]): Promise<void> {
  [lesson.value, chosen.value] = [number, null];
  const next = lessons[number];
  if (next) await open(next.scenario, next.shows[0] * 1e6);
}

function answer(place: number, { shows }: Lesson): void {
  chosen.value = place;
  now.value = shows[0] * 1e6;
  play(true);
}

/** What has happened so far in the part of the run that matters. */
function Events({ lesson: { shows } }: { lesson: Lesson }) {
  const shown = run.value;
  const lines = shown?.story.filter((line) => line.time >= shows[0] * 1e6 && line.time <= Math.min(now.value, (shows[1] + 1) * 1e6)) ?? [];
  return (
    <ol>
      {lines.map((line) => {
        const command = line.symbol === 'command' && shown?.data.commands.find((one) => one.at === line.time && one.line === line.text);
        return (
          <>
            <Row key={line.id} time={seconds(line.time, 1).replace(' s', '')} symbol={line.symbol} text={line.text} isLater={false} onClick={() => jump(line.time)} />
            {command && command.exit !== 0 && command.out && <pre key={`o${line.id}`}>{command.out.trimEnd()}</pre>}
          </>
        );
      })}
    </ol>
  );
}

/** Commands in texts stand between backticks. */
function Paragraph({ text }: { text: string }) {
  return <p>{text.split('`').map((part, place) => (place % 2 ? <code key={place}>{part}</code> : part))}</p>;
}

export function LessonPanel() {
  const lessons = library.value?.lessons[language.value] ?? [];
  const [words, number] = [WORDS[language.value], lesson.value];
  const current = number === null ? undefined : lessons[number];
  const right = current?.answers.findIndex(([, isRight]) => isRight) ?? -1;
  const isOver = current && chosen.value !== null && now.value >= current.shows[1] * 1e6;
  return (
    <section class="side lesson" lang={language.value} aria-label={words.lessons}>
      <h2>
        <span>{current && number !== null ? `${words.lesson} ${number + 1}: ${current.title}` : words.lessons}</span>
        <button onClick={() => (language.value = language.value === 'en' ? 'ko' : 'en')}>{words.other}</button>
        <button onClick={() => (lesson.value = null)}>{words.close}</button>
      </h2>
      {!current && (
        <ol>
          {lessons.map(({ title }, place) => (
            <li key={title}>
              <button class="event" onClick={() => void begin(place, lessons)}>
                <span>{place + 1}</span>
                <i />
                <span>{title}</span>
              </button>
            </li>
          ))}
        </ol>
      )}
      {current && (
        <div class="text">
          <Paragraph text={current.question} />
          <h3>{words.prediction}</h3>
          <ul class="answers">
            {current.answers.map(([text], place) => (
              <li key={text}>
                <button
                  class={chosen.value === null ? '' : place === right ? 'right' : place === chosen.value ? 'wrong' : 'soft'}
                  disabled={chosen.value !== null}
                  onClick={() => answer(place, current)}
                >
                  {text}
                </button>
              </li>
            ))}
          </ul>
          {chosen.value !== null && <h3>{words.happens}</h3>}
          {chosen.value !== null && <Events lesson={current} />}
          {isOver && (
            <>
              <p>
                {chosen.value === right ? words.right : words.wrong} <b>{current.answers[right]?.[0]}</b>
              </p>
              <h3>{words.why}</h3>
              {current.reasons.map((text) => (
                <Paragraph key={text} text={text} />
              ))}
              {number !== null && number + 1 < lessons.length && (
                <p class="actions">
                  <button onClick={() => void begin(number + 1, lessons)}>{words.next}</button>
                </p>
              )}
            </>
          )}
        </div>
      )}
    </section>
  );
}
