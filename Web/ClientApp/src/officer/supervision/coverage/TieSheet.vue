<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/shared/api/http'
import type { TieHolder } from '@/shared/api/schema'
import Sheet from '@/shared/components/Sheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { usePaged } from '@/shared/reading/usePaged'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import Act from './Act.vue'
import { tie } from './api'
import Lines from './Lines.vue'

/** Chooses who is to look after an enterprise. Those who have the fewest come first. */
const props = defineProps<{ id: string; name: string }>()
const emit = defineEmits<{ close: []; changed: [] }>()
const { t } = useFormat()
const holders = usePaged(
  async () => ({ items: await get('/api/enterprises/{id}/holders', { id: props.id }) }),
  { key: () => props.id },
)
const warning = ref('')

async function choose(it: TieHolder) {
  const { overloaded } = await tie(props.id, it)
  emit('changed')
  if (overloaded) warning.value = t('coverage.nowOverloaded', { name: it.name, n: it.enterprises + 1 })
  else emit('close')
}
</script>

<template>
  <Sheet :title="t('coverage.tieTitle', { name })" @close="emit('close')">
    <div class="stack">
      <p v-if="warning" role="status" data-testid="tie-warning">{{ warning }}</p>
      <template v-else>
        <Lines
          :list="holders"
          :empty="t('coverage.noHolder')"
          :heading="(it) => t(`coverage.post.${it.kind}`)"
        >
          <template #default="{ it }">
            <strong><PersonName :of="it" /></strong>
            <p class="small quiet">{{ it.nodeName }} · {{ t('coverage.load', { n: it.enterprises }) }}</p>
          </template>
          <template #act="{ it }">
            <Act :word="t('coverage.assign')" :about="nameOf(it)" testid="tie" :run="() => choose(it)" />
          </template>
        </Lines>
        <RouterLink class="link" to="/org/offices">{{ t('coverage.appoint') }}</RouterLink>
      </template>
      <button type="button" class="button" @click="emit('close')">{{ t('act.close') }}</button>
    </div>
  </Sheet>
</template>
