import type { Release } from '../base/release.ts';

const page = {
  old: 'http://rocketmq.apache.org/docs/faq/',
  new: 'https://rocketmq.apache.org/docs/bestPractice/06FAQ',
} as const;

export function appendFaqLink(text: string, release: Release): string {
  return `${text}\nSee ${page[release]} for further details.`;
}
