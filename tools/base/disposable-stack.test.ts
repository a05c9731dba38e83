import assert from 'node:assert/strict';
import { test } from 'node:test';
import { AsyncDisposableStack, AsyncDisposableStackPolyfill } from './disposable-stack.ts';

for (const Stack of new Set([AsyncDisposableStack, AsyncDisposableStackPolyfill])) {
  test(`${Stack.name} disposes in reverse order, even if a disposal throws`, async () => {
    const order: string[] = [];
    const stack = new Stack();
    stack.defer(() => void order.push('first'));
    stack.use({ [Symbol.dispose]: () => void order.push('used') });
    assert.equal(stack.use(null), null);
    stack.adopt('adopted', async (value) => {
      order.push(value);
      throw new Error('of the adopted');
    });
    await assert.rejects(stack.disposeAsync(), { message: 'of the adopted' });
    assert.deepEqual(order, ['adopted', 'used', 'first']);
    assert.equal(stack.disposed, true);
    assert.throws(() => stack.defer(() => undefined), ReferenceError);
    await stack.disposeAsync();
    assert.equal(order.length, 3);
  });

  test(`${Stack.name} does not dispose of resources that were moved to another stack`, async () => {
    const order: string[] = [];
    let moved: AsyncDisposableStack;
    {
      await using stack = new Stack();
      stack.defer(() => void order.push('disposed'));
      moved = stack.move();
    }
    assert.deepEqual(order, []);
    await moved.disposeAsync();
    assert.deepEqual(order, ['disposed']);
  });
}
