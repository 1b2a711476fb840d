import { ref, shallowRef } from 'vue'
import type { Refusal } from '@/shared/api/wire'

/** The newest word on the screen that the hub cannot be reached; older ones fall silent, and all of them once it is. */
export const unreachable = shallowRef<Refusal>()

/** Counts the times that the hub has come back into reach, so that what failed meanwhile can try again. */
export const reconnects = ref(0)
