import { testEveryCommand } from './live.fixture.ts';

testEveryCommand('bodies-lose-their-last-byte', 'contents');
