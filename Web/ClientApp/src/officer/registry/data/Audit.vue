<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { readAudit } from '@/member/registry/data/api'
import type { AuditEntry, AuditPage } from '@/member/registry/data/api'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { fromField } from '@/shared/format/time'
import { useWide } from '@/shared/components/useWide'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { usePaged } from '@/shared/reading/usePaged'
import { useSession } from '@/shared/stores/session'
import { useAuditWords } from './useAuditWords'

/** The audit of the officer's organisation and all below it. */
const { t, second, date, dayClock } = useFormat()
const { action, kinds, detail, subject } = useAuditWords()
const page = shallowRef<AuditPage>()
const open = shallowRef<AuditEntry>()
const wide = useWide(1100)
/** Where there is room for both, the first is open until another is chosen. */
const shown = computed(() => open.value ?? (wide.value ? entries.value[0] : undefined))
const chosen = ref('')
const node = computed({
  get: () => chosen.value || (page.value?.node ?? ''),
  set: (id) => (chosen.value = id),
})
const kind = ref('')
const from = ref('')
const to = ref('')

const search = () => ({
  node: chosen.value || undefined,
  kind: kind.value || undefined,
  from: from.value ? fromField(`${from.value}T00:00`) : undefined,
  to: to.value ? fromField(`${to.value}T00:00`) + 86_400_000 : undefined,
})

const { items, pages, first, next, busy, refusal, load, more } = usePaged(
  async (_, before) => {
    const read = await readAudit(search(), before)
    return { ...read, items: read.entries }
  },
  { key: search },
)
const entries = computed(() => items.value ?? [])
const names = computed((): Record<string, string> =>
  Object.assign({}, ...(pages.value ?? []).map((it) => it.names)),
)
watch(first, (read) => {
  open.value = undefined
  // The filters stay while other entries are read.
  page.value = read ?? page.value
})

const actor = (it: AuditEntry) =>
  it.removed ? '—' : ['hub', 'clock', ''].includes(it.actor) ? t('data.audit.hub') : it.actor
const facts = (it: AuditEntry) =>
  [
    ['at', `${date(it.at)} ${second(it.at)}`],
    ['actor', actor(it)],
    ['action', action(it.action)],
    ['subject', subject(it)],
    ['place', it.place],
    ['detail', it.removed ? t('data.audit.removed') : detail(it, names.value)],
  ].filter(([, text]) => text)
const session = useSession()
</script>

<template>
  <div class="page split" :class="{ chosen: open }">
    <div class="stack">
      <PageTitle />
      <p class="quiet">{{ t('data.audit.lead') }}</p>
      <StateBlock v-if="refusal && !page" class="card" :refusal="refusal" retry @retry="load()" />
      <Loading v-else-if="!page" :rows="8" />
      <template v-else>
        <div class="filters">
          <Field v-model="node" :label="t('data.audit.node')" optional testid="audit-node">
            <option v-for="it in page.nodes" :key="it.id" :value="it.id">{{ it.name }}</option>
          </Field>
          <Field v-model="kind" :label="t('data.audit.kind')" optional testid="audit-kind">
            <option value="">{{ t('data.audit.all') }}</option>
            <option v-for="(name, it) in kinds(session.has)" :key="it" :value="it">{{ name }}</option>
          </Field>
          <Field v-model="from" :label="t('data.audit.from')" optional type="date" />
          <Field v-model="to" :label="t('data.audit.to')" optional type="date" />
        </div>
        <RefusalNote :refusal="refusal" />
        <StateBlock v-if="!entries.length" class="card" :text="t('data.audit.empty')" />
        <ol v-else class="card list" data-testid="audit-list">
          <li v-for="(it, nth) in entries" :key="nth">
            <button type="button" :aria-pressed="it === shown" @click="open = it">
              <b>{{ action(it.action) }}</b>
              <span class="small quiet">{{
                [actor(it), subject(it), dayClock(it.at)].filter(Boolean).join(' · ')
              }}</span>
            </button>
          </li>
        </ol>
        <button
          v-if="next"
          type="button"
          class="button"
          :disabled="busy"
          data-testid="audit-more"
          @click="more"
        >
          {{ t('data.audit.more') }}
        </button>
      </template>
    </div>
    <div>
      <section v-if="shown" class="card main stack" data-testid="audit-entry">
        <button type="button" class="link back" @click="open = undefined">{{ t('nav.back') }}</button>
        <h2>{{ action(shown.action) }}</h2>
        <dl>
          <template v-for="[key, text] in facts(shown)" :key="key">
            <dt class="small quiet">{{ t(`data.audit.${key}`) }}</dt>
            <dd>{{ text }}</dd>
          </template>
        </dl>
      </section>
      <StateBlock v-else :text="t('data.audit.choose')" />
    </div>
  </div>
</template>

<style scoped>
.filters {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(9.5rem, 1fr));
  gap: 12px;
}
li button {
  display: grid;
  width: 100%;
  padding: 4px 0;
  text-align: left;
}
li button:hover b {
  text-decoration: underline;
}
dl {
  display: grid;
  grid-template-columns: max-content minmax(0, 1fr);
  gap: 8px 16px;
  align-items: baseline;
}
.field {
  grid-template-columns: minmax(0, 1fr);
}
.field:nth-child(-n + 2) {
  grid-column: 1 / -1;
}
.link.back {
  justify-self: start;
}
</style>
