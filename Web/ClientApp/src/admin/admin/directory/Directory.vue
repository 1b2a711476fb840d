<script setup lang="ts">
import { computed, onUnmounted, ref, watch } from 'vue'
import AdminPage from '@/admin/admin/AdminPage.vue'
import TablePreview from '@/member/core/tables/TablePreview.vue'
import DepartedOfficers from '@/officer/admin/leavers/DepartedOfficers.vue'
import { post } from '@/shared/api/http'
import type { DirectoryRun } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import { useGet } from '@/shared/reading/useGet'

/** What is connected for signing in, and what the directory's runs came to: counts, never names. */
const LOOK_MS = 2_000
/** Each look keeps the session alive, so they come to an end. */
const MAX_LOOKS = 90
const { t, count, dayClock } = useFormat()
const { data, refusal, load } = useGet('/api/admin/directory')
const latest = computed(() => data.value?.runs[0])
const busy = computed(() => latest.value?.state === 'waiting' || latest.value?.state === 'running')
const deciding = ref<'accept' | 'dismiss'>()
const start = useCommand(() => post('/api/admin/directory/runs', {}).then(() => load()))
const decide = () =>
  post(
    '/api/admin/directory/runs/{id}',
    { accept: deciding.value === 'accept' },
    { id: latest.value!.id },
  ).then(() => load())
const figures = ({ entries, people, gone, leavers, linked }: DirectoryRun) => ({
  entries: count(entries),
  people: count(people),
  gone: count(gone),
  leavers: count(leavers),
  linked: count(linked),
})

let looks = 0
let timer: ReturnType<typeof setTimeout> | undefined
watch(data, () => {
  clearTimeout(timer)
  looks = busy.value ? looks + 1 : 0
  if (busy.value && looks <= MAX_LOOKS) timer = setTimeout(() => load(), LOOK_MS)
})
onUnmounted(() => clearTimeout(timer))
</script>

<template>
  <AdminPage :lead="t('directory.lead')" :data="data" :refusal="refusal" @reload="load">
    <template v-if="data">
      <DepartedOfficers
        v-if="data.officers.length"
        :officers="data.officers"
        :decide="(id, asked) => post('/api/admin/directory/officers/{id}', asked, { id })"
        @changed="load()"
      />
      <section v-if="latest?.state === 'doubtful'" class="card stack" data-testid="run-doubtful">
        <h2 class="late">{{ t('directory.doubt', figures(latest)) }}</h2>
        <p>{{ t('directory.doubtLine') }}</p>
        <div class="row">
          <button
            v-for="it in ['accept', 'dismiss'] as const"
            :key="it"
            type="button"
            class="button"
            :data-testid="`run-${it}`"
            @click="deciding = it"
          >
            {{ t(`directory.${it}.do`) }}
          </button>
        </div>
      </section>
      <section class="card stack">
        <h2>{{ t('directory.signIn') }}</h2>
        <p v-if="!data.providers.length" class="quiet">{{ t('directory.noProviders') }}</p>
        <ul v-else class="list">
          <li v-for="it in data.providers" :key="it.provider">
            <p class="spread">
              <span>{{ it.provider === 'oidc' ? `${it.title} (OIDC)` : it.title }}</span>
              <span class="small quiet">{{ t('directory.linked', { n: count(it.linked) }) }}</span>
            </p>
            <p class="small quiet">{{ t('directory.callback', { url: it.callback }) }}</p>
          </li>
        </ul>
        <p v-if="data.passkeys" class="small">{{ t('directory.passkeys', { n: count(data.passkeys) }) }}</p>
        <p v-if="data.passkeysEnded" class="small late">
          {{ t('directory.passkeysEnded', { n: count(data.passkeysEnded) }) }}
        </p>
      </section>
      <section class="card stack">
        <div class="spread">
          <h2>{{ t('directory.title') }}</h2>
          <button
            v-if="data.source"
            type="button"
            class="button slim"
            :aria-busy="start.busy.value"
            :disabled="busy"
            data-testid="run-now"
            @click="start.submit"
          >
            {{ t('directory.now') }}
          </button>
        </div>
        <p class="quiet">
          {{
            data.source
              ? t('directory.source', { source: data.source, at: data.at })
              : t('directory.noSource')
          }}
        </p>
        <RefusalNote :refusal="start.refusal.value" />
        <TablePreview v-if="latest?.reading" :preview="latest.reading" />
        <ul v-if="data.runs.length" class="list">
          <li v-for="it in data.runs" :key="it.id" data-testid="run" :data-state="it.state">
            <p class="spread">
              <span>{{ dayClock(it.at) }}</span>
              <span
                class="tag"
                :class="{ pine: it.state === 'done', ochre: it.fault || it.state === 'doubtful' }"
                >{{ t(`directory.state.${it.state}`) }}</span
              >
            </p>
            <p v-if="it.fault" class="small">{{ t(`directory.fault.${it.fault}`) }}</p>
            <p v-else-if="it.entries" class="small quiet">{{ t('directory.figures', figures(it)) }}</p>
          </li>
        </ul>
      </section>
    </template>
    <ConfirmSheet
      v-if="deciding && latest"
      :title="t(`directory.${deciding}.do`)"
      :text="t(`directory.${deciding}.effect`, figures(latest))"
      :confirm="t(`directory.${deciding}.do`)"
      :run="decide"
      @close="deciding = undefined"
    />
  </AdminPage>
</template>

<style scoped>
.late {
  color: var(--ochre);
}
p {
  overflow-wrap: anywhere;
}
</style>
