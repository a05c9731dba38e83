import { ResponseCode } from '../../remoting/codes.ts';
import { type CommandDefinition, encodeHeader, type HeaderInit, type HeaderSchema } from '../../remoting/header.ts';
import type { RemotingCommand } from '../../remoting/types.ts';
import type { SimulatedClient } from '../network.ts';
import type { ControllerSimulationContext } from './world.ts';

const callTimeoutMs = 400;

/** Sends requests to the controllers, rotating through them to find the leader, as brokers and admin tools do. */
export class SimulatedControllerCalls {
  readonly controllers: readonly string[];
  readonly client: SimulatedClient;
  /** Index of the controller that gets the next request. */
  #asked: number;

  constructor(world: ControllerSimulationContext, controllers: readonly string[], client: SimulatedClient) {
    this.controllers = controllers;
    this.client = client;
    this.#asked = world.random.int(controllers.length);
  }

  /**
   * Sends one request, or returns null if it fails. After a failure or CONTROLLER_NOT_LEADER, the next call uses the
   * next controller.
   */
  async call<Q extends HeaderSchema>(
    command: CommandDefinition<Q, HeaderSchema>,
    header: HeaderInit<Q>,
    body: Uint8Array | null = null,
  ): Promise<RemotingCommand | null> {
    const request = { code: command.code, extFields: encodeHeader(command.request, header), body };
    try {
      const answer = await this.client.invoke(this.controllers[this.#asked]!, request, callTimeoutMs);
      if (answer.code === ResponseCode.CONTROLLER_NOT_LEADER) this.#tryNext();
      return answer;
    } catch {
      this.#tryNext(); // A lost request looks the same as a controller that is down.
      return null;
    }
  }

  #tryNext(): void {
    this.#asked = (this.#asked + 1) % this.controllers.length;
  }
}
