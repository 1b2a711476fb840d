import { shallowRef } from 'vue'
import type { Refusal } from '@/shared/api/wire'

/** The newest word on the screen that the hub cannot be reached; older ones fall silent, and all of them once it is. */
export const unreachable = shallowRef<Refusal>()
