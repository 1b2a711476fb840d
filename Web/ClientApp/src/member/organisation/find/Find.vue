<script setup lang="ts">
import { ref, watch } from 'vue'
import { find, readCounties } from '@/member/organisation/rights/api'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { usePaged } from '@/shared/reading/usePaged'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'
import { kinds, placePath } from './kinds'

/** Organisations near one, what members founded by topic, enterprises by industry: by words and county. */
const { t, term } = useFormat()
const kind = ref<string>(kinds[0])
const words = ref('')
const region = ref('')

const sought = ref('')
const { items, next, busy, refusal, load, more } = usePaged(
  (_, from) => find(kind.value, sought.value, region.value, from),
  { key: () => [kind.value, sought.value, region.value] },
)
const { data: counties } = useReader(readCounties)

function search() {
  sought.value = words.value.trim()
  return load()
}
watch([kind, region], search, { flush: 'sync' })
const session = useSession()
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <form class="card stack" role="search" @submit.prevent="search()">
      <div class="choices" role="group" :aria-label="t('find.what')">
        <label
          v-for="it in kinds.filter((kind) => kind !== 'enterprise' || session.has('enterprises'))"
          :key="it"
          class="choice"
        >
          <input v-model="kind" type="radio" name="kind" :value="it" :data-testid="`find-${it}`" />
          <span>{{ t(`find.kinds.${it}`) }}</span>
        </label>
      </div>
      <div class="field">
        <label for="find-words">{{ t(`find.words.${kind}`) }}</label>
        <div class="line">
          <input id="find-words" v-model="words" class="input" type="search" data-testid="find-words" />
          <button class="button primary" data-testid="find-go">{{ t('find.go') }}</button>
        </div>
      </div>
      <Field v-if="counties?.length" v-model="region" :label="t('find.region')" optional testid="find-region">
        <option value="">{{ t('find.anywhere') }}</option>
        <option v-for="it in counties" :key="it.region" :value="it.region">{{ it.name }}</option>
      </Field>
    </form>
    <StateBlock v-if="refusal" :refusal="refusal" retry @retry="search()" />
    <Loading v-else-if="!items" />
    <template v-else>
      <p v-if="items.length" class="small quiet">{{ t(`find.lines.${kind}`) }}</p>
      <StateBlock v-if="!items.length" :title="t('find.none')" :text="t('find.noneLine')" />
      <ul v-else class="card list" data-testid="find-list" aria-live="polite">
        <li v-for="it in items" :key="it.id" data-testid="find-item">
          <p class="spread">
            <RouterLink class="link" :to="placePath(it)">{{ it.name }}</RouterLink>
            <span v-if="kind !== 'enterprise'" class="tag">{{ term('kind', it.sort) }}</span>
          </p>
          <p v-if="it.line" class="small quiet">{{ it.line }}</p>
        </li>
      </ul>
      <button v-if="next" type="button" class="button" :disabled="busy" data-testid="find-more" @click="more">
        {{ t('find.more') }}
      </button>
    </template>
    <section class="card stack">
      <p>{{ t('find.noOrganisation') }}</p>
      <RouterLink class="button" to="/declare" data-testid="find-declare">{{
        t('declare.title')
      }}</RouterLink>
    </section>
  </div>
</template>

<style scoped>
.line {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 8px;
}
</style>
