// Explains why a call cannot be joined, and decides whether trying again can help.
import { ApiError } from '../../api/client.ts';
import { callNetwork as s } from '#messages';
import { Unreachable } from './unreachable.ts';
import { lookUp } from '../../lib/names.ts';

// Why this browser cannot make calls on this page; empty if it can.
export function unsupported(): string {
  if (!window.isSecureContext) return s.insecure;
  return 'RTCPeerConnection' in window && navigator.mediaDevices ? '' : s.oldBrowser;
}

export function isTemporary(error: unknown): boolean {
  if (!(error instanceof ApiError)) return error instanceof Unreachable;
  return error.status === 0 || error.status === 429 || error.status >= 500;
}

export function explainFailure(error: unknown): string {
  if (error instanceof Unreachable) return error.explain(location.hostname);
  if (!(error instanceof ApiError) || error.status === 400) return s.oldBrowser;
  return lookUp(s.refused, error.code) ?? error.message;
}
