<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/shared/api/http'
import type { TieHolder } from '@/shared/api/schema'
import Sheet from '@/shared/components/Sheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { usePaged } from '@/shared/reading/usePaged'
import { nameOf } from '@/shared/pages/people'
import Act from './Act.vue'
import { endTie, tie } from './api'
import Lines from './Lines.vue'
import { useCoverageWords } from './useCoverageWords'

/** One person's enterprises, and a search for another to give them. */
const props = defineProps<{ holder: TieHolder }>()
const emit = defineEmits<{ close: []; changed: [] }>()
const { t } = useFormat()
const { unit, lastVisit } = useCoverageWords()
const { node, member } = props.holder
const ties = usePaged(async () => ({ items: await get('/api/instructors/ties', { node, member }) }))
const found = usePaged(async (q) => ({
  items: q ? (await get('/api/enterprises', { q, state: 'active' })).enterprises : [],
}))
const { word } = found
const overloaded = ref(props.holder.overloaded)

async function add(id: string) {
  overloaded.value = (await tie(id, props.holder)).overloaded
  word.value = ''
}
function changed() {
  void ties.load()
  emit('changed')
}
</script>

<template>
  <Sheet :title="nameOf(holder)" @close="emit('close')">
    <div class="stack">
      <Field v-model="word" :label="t('coverage.addEnterprise')" optional type="search" testid="tie-search" />
      <Lines v-if="word" :list="found" :empty="t('coverage.noEnterprise')">
        <template #default="{ it }">
          {{ it.name }}
          <p class="small quiet">{{ unit(it.kind, it.large) }}</p>
        </template>
        <template #act="{ it }">
          <Act
            :word="t('coverage.assign')"
            :about="it.name"
            testid="tie"
            :run="() => add(it.id)"
            @done="changed"
          />
        </template>
      </Lines>
      <template v-else>
        <p v-if="overloaded" role="status">{{ t('coverage.overloaded') }}</p>
        <Lines :list="ties" :empty="t('coverage.load', { n: 0 })">
          <template #default="{ it }">
            <RouterLink class="link" :to="`/org/enterprises/${it.enterprise}`">{{
              it.enterpriseName
            }}</RouterLink>
            <p class="small quiet">{{ unit(it.unitKind, it.large) }} · {{ lastVisit(it.lastVisit) }}</p>
          </template>
          <template #act="{ it }">
            <Act
              bare
              :word="t('coverage.untie')"
              :about="it.enterpriseName"
              :run="() => endTie(it.id)"
              @done="changed"
            />
          </template>
        </Lines>
      </template>
      <button type="button" class="button" @click="emit('close')">{{ t('act.close') }}</button>
    </div>
  </Sheet>
</template>
