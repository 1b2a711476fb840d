<script setup lang="ts">
import type { DeskOfficer } from '@/shared/api/wire'
import Sheet from '@/shared/components/Sheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { nameOf } from '@/shared/pages/people'

/** Whom an officer passes a question to; who is online now stands first. */
defineProps<{ officers: DeskOfficer[] }>()
const emit = defineEmits<{ close: []; choose: [member: string] }>()
const { t, term } = useFormat()
</script>

<template>
  <Sheet :title="t('ask.handTo')" @close="emit('close')">
    <p v-if="!officers.length" class="quiet">{{ t('ask.noOthers') }}</p>
    <button
      v-for="it in officers"
      :key="it.member"
      type="button"
      class="button wide spread"
      data-testid="hand-over-to"
      @click="emit('choose', it.member)"
    >
      <span>{{ nameOf(it) }} <span class="quiet small">{{ term('role', it.role) }}</span></span>
      <span class="tag" :class="{ pine: it.online }">{{ t(it.online ? 'ask.online' : 'ask.offline') }}</span>
    </button>
    <button type="button" class="button wide" @click="emit('close')">{{ t('act.cancel') }}</button>
  </Sheet>
</template>
