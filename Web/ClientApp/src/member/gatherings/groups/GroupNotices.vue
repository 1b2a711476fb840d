<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import type { RoomView } from '@/member/gatherings/room/useRoom'
import { readLog } from '@/shared/api/gatherings'
import type { NamedPerson } from '@/shared/api/schema'
import { toMessage, type RoomMessage } from '@/shared/live/roomItem'
import { nameOf } from '@/shared/pages/people'

/** What comes into a group from outside: a visitor, the chair's word to all groups, and the end of the time. */
const props = defineProps<{ hall: RoomView; visitors: NamedPerson[]; endsSoon: boolean }>()
const { id, me, session, version, proceedings } = props.hall
const seq = computed(() => proceedings.value.split?.notice)
const dismissed = ref<number>()
const fetched = shallowRef<RoomMessage>()
const notice = computed(() => {
  void version.value
  if (!seq.value || seq.value === dismissed.value) return undefined
  return session.log.find(seq.value) ?? (fetched.value?.seq === seq.value ? fetched.value : undefined)
})

// A large hall is not shown every message live.
watch(
  seq,
  async (wanted) => {
    if (!wanted || notice.value) return
    const page = await readLog(id, wanted - 1, 1).catch(() => undefined)
    fetched.value = page?.entries.map(toMessage)[0]
  },
  { immediate: true },
)
</script>

<template>
  <div class="small" role="status">
    <p v-for="it in visitors" :key="it.member" data-testid="group-visitor">
      {{ it.member === me ? $t('groups.visiting') : $t('groups.visitor', { name: nameOf(it) }) }}
    </p>
    <p v-if="notice?.text" class="spread" data-testid="group-notice">
      <span tabindex="0"><b>{{ $t('groups.toAll', { name: nameOf(notice) }) }}</b>{{ notice.text }}</span>
      <button type="button" class="link" @click="dismissed = seq">{{ $t('act.dismiss') }}</button>
    </p>
    <p v-if="endsSoon" data-testid="group-warning">{{ $t('groups.endsSoon') }}</p>
  </div>
</template>

<style scoped>
p {
  padding: 6px 12px;
  border-bottom: 1px solid var(--line);
  background: var(--ochre-soft);
  color: var(--ochre);
}
span {
  max-height: 5rem;
  overflow-y: auto;
}
.link {
  flex: none;
}
</style>
