/** What follows a pass: the comparison with Swarm, the same idea in real systems, and the way on. */
import sources from 'virtual:sources';
import { Paragraphs } from '../missions/parts';
import { t } from '../words';
import type { Level, Passed } from './data';

export const linkTo = (name: string): string => `#&level=${name}`;

function Comparison({ table: [header = [], ...rows], method }: NonNullable<Passed['comparison']>) {
  return (
    <>
      <table class="level-comparison">
        <thead>
          <tr>{header.map((cell) => (cell ? <th key={cell} scope="col">{cell}</th> : <td key="" />))}</tr>
        </thead>
        <tbody>
          {rows.map(([name, learner, swarm]) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{learner}</td>
              <td>{swarm}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p class="level-caption">{method}</p>
    </>
  );
}

export function Success({ verdict, level, next }: { verdict: Passed; level: Level; next?: Level }) {
  const source = sources[level.name];
  return (
    <>
      {verdict.log.length > 0 && (
        <details open class="level-log">
          <summary>{t('level-passed-log')}</summary>
          <pre tabIndex={0}>{verdict.log.map(([seconds, line]) => `${t('essay-clock', { seconds })}  ${line}`).join('\n')}</pre>
        </details>
      )}
      {verdict.comparison && <Comparison {...verdict.comparison} />}
      <h2>{t('level-page-afterwards')}</h2>
      <Paragraphs texts={level.texts.afterwards} />
      {source && (
        <details>
          <summary>{t('level-page-source')}</summary>
          <pre tabIndex={0}>{`// ${source.file}\n${source.code}`}</pre>
        </details>
      )}
      {!next && <p>{t('level-page-finished')}</p>}
      <p class="essay-actions">
        <a class="main" href={next ? linkTo(next.name) : '#&mission='}>
          {next ? t('level-page-next', { title: next.texts.title }) : t('essay-to-missions')}
        </a>
      </p>
    </>
  );
}
