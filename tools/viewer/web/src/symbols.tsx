/** The signs for commands, faults and repairs. They have shapes of their own, so that they read without colour. */
export function Sign({ of, at }: { of: string; at?: number }) {
  const style = at === undefined ? undefined : { left: `${at}%` };
  return <i class={`sign ${of || 'step'}`} style={style} aria-hidden="true" />;
}

const PATHS = {
  before: 'M2 2h2v12H2zM14 2v12L5 8z',
  next: 'M12 2h2v12h-2zM2 2v12l9-6z',
  play: 'M3 1v14l11-7z',
  pause: 'M3 2h4v12H3zM9 2h4v12H9z',
  failure: 'M1 2l6 6-6 6zM11.5 3.5 16 8l-4.5 4.5L7 8z',
};

export function Icon({ of }: { of: keyof typeof PATHS }) {
  return (
    <svg viewBox="0 0 16 16" aria-hidden="true">
      <path d={PATHS[of]} />
    </svg>
  );
}
