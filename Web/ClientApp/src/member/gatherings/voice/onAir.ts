import { ref } from 'vue'

/** Whether this page's microphone is open, for whatever covers the line that says so. */
export const isOnAir = ref(false)
