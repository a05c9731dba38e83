export function estimateText(seconds: number): string {
  return seconds < 30 ? 'less than a minute' : `about ${Math.round(seconds / 60)} min`;
}

/**
 * Formats the estimated remaining time. Once the estimate is exceeded, no new estimate is given, because the remaining
 * work is unknown.
 */
export function timeLeftText(seconds: number): string {
  return seconds > 0 ? `${estimateText(seconds)} left` : 'taking longer than estimated';
}
