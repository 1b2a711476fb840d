<script setup lang="ts">
import { ref } from 'vue'
import { get, post } from '@/shared/api/http'
import type { CaseLimit, CaseLimitView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import ListPage from '@/shared/pages/ListPage.vue'
import { usePaged } from '@/shared/reading/usePaged'
import { useSession } from '@/shared/stores/session'

/** The time limits that are policy, each with its versions. */
const { t, date } = useFormat()
const OF_SERVICES: CaseLimit[] = ['service', 'servicePart']
const session = useSession()
const maySet = ref(false)
const list = usePaged(async () => {
  const view = await get('/api/case-limits')
  maySet.value = view.maySet
  return { items: view.limits.filter((it) => session.has('services') || !OF_SERVICES.includes(it.name)) }
})
const form = ref<{ name: CaseLimit; days: number; starts: string; source: string }>()
const limit = (of: CaseLimitView, n: number) => t(`cases.limits.units.${of.today.unit}`, { n })

async function save() {
  await post('/api/case-limits', form.value!)
  form.value = undefined
  await list.load()
}
</script>

<template>
  <ListPage :lead="t('cases.limits.lead')" :list="list" empty="">
    <template #default="{ items }">
      <ul class="list card">
        <li v-for="it in items" :key="it.name" class="stack" data-testid="case-limit">
          <div class="spread">
            <div>
              <h2>{{ t(`cases.limits.names.${it.name}`) }}</h2>
              <p>{{ limit(it, it.today.count) }}</p>
            </div>
            <button
              v-if="maySet"
              type="button"
              class="button slim"
              :data-testid="`limit-${it.name}`"
              @click="form = { name: it.name, days: it.today.count, starts: '', source: '' }"
            >
              {{ t('cases.limits.change') }}
            </button>
          </div>
          <p v-for="one in it.versions" :key="one.version" class="small quiet">
            {{
              t('cases.limits.version', {
                day: date(one.starts),
                limit: limit(it, one.days),
                name: one.setByName,
                source: one.source,
              })
            }}
          </p>
        </li>
      </ul>
    </template>
    <template #below>
      <FormSheet
        v-if="form"
        :title="t(`cases.limits.names.${form.name}`)"
        :confirm="t('act.save')"
        testid="limit-save"
        :run="save"
        @close="form = undefined"
      >
        <Field v-model="form.days" :label="t('cases.limits.days')" type="number" min="1" max="365" />
        <Field v-model="form.starts" :label="t('cases.limits.starts')" type="date" />
        <Field v-model="form.source" :label="t('cases.limits.source')" limit="SetCaseLimit.source" />
      </FormSheet>
    </template>
  </ListPage>
</template>
