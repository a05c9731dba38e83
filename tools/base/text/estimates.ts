export function estimateText(seconds: number): string {
  return seconds < 30 ? 'less than a minute' : `about ${Math.round(seconds / 60)} min`;
}

/** Work that has outlasted its estimate gets no new one, because nothing says how much of it remains. */
export function timeLeftText(seconds: number): string {
  return seconds > 0 ? `${estimateText(seconds)} left` : 'taking longer than estimated';
}
