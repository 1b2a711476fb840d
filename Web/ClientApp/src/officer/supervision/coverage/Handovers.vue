<script setup lang="ts">
import { shallowRef } from 'vue'
import { get } from '@/shared/api/http'
import type { Tie } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import { usePaged } from '@/shared/reading/usePaged'
import { nameOf } from '@/shared/pages/people'
import Act from './Act.vue'
import { endTie, tie } from './api'
import Lines from './Lines.vue'
import TieSheet from './TieSheet.vue'

/** Enterprises whose instructor's post has ended, and to whom they are offered. */
const props = defineProps<{ node: string }>()
const emit = defineEmits<{ changed: [] }>()
const { t } = useFormat()
const lines = usePaged(
  async () => ({ items: await get('/api/instructors/handovers', { node: props.node }) }),
  { key: () => props.node },
)
useNotice(['desk'], lines.load)
const open = shallowRef<Tie>()

function changed() {
  void lines.load()
  emit('changed')
}
</script>

<template>
  <Lines
    :list="lines"
    :empty="t('coverage.noHandover')"
    :heading="(it) => t('coverage.left', { name: nameOf(it.tie) })"
  >
    <template #default="{ it }">
      <RouterLink class="link" :to="`/org/enterprises/${it.tie.enterprise}`">{{
        it.tie.enterpriseName
      }}</RouterLink>
      <p class="small quiet">
        {{
          it.offeredTo.length
            ? t('coverage.offeredTo', { name: it.offeredTo.map(({ name }) => name).join(t('coverage.and')) })
            : t('coverage.nobodyNear')
        }}
      </p>
    </template>
    <template #act="{ it }">
      <Act
        v-if="it.offeredTo[0]"
        :word="t('coverage.handTo', { name: nameOf(it.offeredTo[0]) })"
        :about="it.tie.enterpriseName"
        :run="() => tie(it.tie.enterprise, it.offeredTo[0]!)"
        @done="changed"
      />
      <button v-else type="button" class="button slim" @click="open = it.tie">
        {{ t('coverage.assign') }}<span class="sr-only">{{ it.tie.enterpriseName }}</span>
      </button>
      <Act
        bare
        :word="t('coverage.untie')"
        :about="it.tie.enterpriseName"
        :run="() => endTie(it.tie.id)"
        @done="changed"
      />
    </template>
  </Lines>
  <TieSheet
    v-if="open"
    :id="open.enterprise"
    :name="open.enterpriseName"
    @changed="changed"
    @close="open = undefined"
  />
</template>
