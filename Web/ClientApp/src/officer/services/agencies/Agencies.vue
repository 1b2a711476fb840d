<script setup lang="ts">
import { ref } from 'vue'
import { get, post } from '@/shared/api/http'
import type { AgencyKind } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import ListPage from '@/shared/pages/ListPage.vue'
import { usePaged } from '@/shared/reading/usePaged'
import AgencyCard from './AgencyCard.vue'

/** The directory of the reader's committees. */
const { t } = useFormat()
const KINDS: AgencyKind[] = ['agency', 'desk', 'unit']
const list = usePaged(async () => {
  const all = await get('/api/agencies')
  return { ...all, items: all.agencies.filter((it) => it.mayKeep) }
})
const directory = list.first
const form = ref<{ node: string; kind: AgencyKind; name: string }>()
const added = ref<string>()

async function add() {
  added.value = (await post('/api/agencies', form.value!)).id
  form.value = undefined
  await list.load()
}
</script>

<template>
  <ListPage :lead="t('agencies.lead')" :list="list" :empty="t('agencies.none')">
    <template #filters>
      <button
        v-if="directory?.keeps.length"
        type="button"
        class="button"
        data-testid="agency-add"
        @click="form = { node: directory.keeps[0]!.id, kind: 'agency', name: '' }"
      >
        {{ t('agencies.add') }}
      </button>
    </template>
    <template #default="{ items }">
      <div class="card">
        <AgencyCard
          v-for="(it, at) in items"
          :key="it.id"
          :agency="it"
          :others="directory!.agencies.filter((one) => one.id !== it.id && one.kind !== 'unit')"
          :is-first="items.findIndex((one) => one.node === it.node && one.kind === it.kind) === at"
          :is-new="it.id === added"
          @changed="list.load"
        />
      </div>
    </template>
    <template #below>
      <FormSheet
        v-if="form"
        :title="t('agencies.add')"
        :confirm="t('act.save')"
        testid="agency-save"
        :run="add"
        @close="form = undefined"
      >
        <div class="choices" role="radiogroup" :aria-label="t('agencies.kind')">
          <label v-for="it in KINDS" :key="it" class="choice">
            <input v-model="form.kind" type="radio" name="kind" :value="it" />
            <span>{{ t(`requests.kinds.${it}`) }}</span>
          </label>
        </div>
        <p class="small quiet">{{ t(`agencies.hints.${form.kind}`) }}</p>
        <Field v-if="directory!.keeps.length > 1" v-model="form.node" :label="t('agencies.node')" optional>
          <option v-for="it in directory!.keeps" :key="it.id" :value="it.id">{{ it.name }}</option>
        </Field>
        <Field v-model="form.name" :label="t('agencies.name')" limit="AddAgency.name" testid="agency-name" />
      </FormSheet>
    </template>
  </ListPage>
</template>
