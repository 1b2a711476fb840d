<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { declare, newReceipt, readCounties, readOwnDeclaration } from '@/member/organisation/rights/api'
import type { Category } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'
import AppealLink from '@/shared/pages/AppealLink.vue'
import Status from './Status.vue'

/** For people without an organisation, with a session or without: what they say of themselves waits at the county. */
const CATEGORIES: Category[] = ['full', 'probationary', 'candidate', 'activist', 'applicant', 'guest']
const { t, term } = useFormat()
const session = useSession()
const { grid } = useRoute().query
const member = computed(() => session.state === 'in')
const { data: counties } = useReader(readCounties)
const { data: own, load } = useReader(readOwnDeclaration, { when: () => member.value })
const name = ref('')
const category = ref<Category>('full')
const joined = ref('')
const region = ref('')
const place = ref('')
const employer = ref('')
const phone = ref('')
const note = ref('')
const sent = ref(false)
// One for each form: sent again after a lost answer, it is the same declaration.
const receipt = newReceipt()
const joins = computed(() => !member.value && ['full', 'probationary'].includes(category.value))

const { busy, refusal, submit, attach } = useForm(async () => {
  await declare({
    ...(member.value ? {} : { receipt }),
    name: member.value ? (session.me?.name ?? '') : name.value,
    category: member.value ? (session.me?.category ?? 'guest') : category.value,
    joined: joins.value ? joined.value : undefined,
    region: region.value || undefined,
    place: place.value,
    employer: employer.value,
    phone: phone.value || undefined,
    note: note.value,
    grid: typeof grid === 'string' ? grid : undefined,
  })
  sent.value = true
  if (member.value) await load()
})
</script>

<template>
  <div class="page stack narrow">
    <h1>{{ t('declare.title') }}</h1>
    <Status v-if="own" :status="own"><AppealLink v-if="own.state === 'answered'" /></Status>
    <section v-else-if="sent && !member" class="card stack" data-testid="declare-sent">
      <h2>{{ t('declare.sent') }}</h2>
      <p>{{ t('declare.keep') }}</p>
      <p class="receipt figure" data-testid="declare-receipt">{{ receipt }}</p>
      <p class="small quiet">{{ t('declare.keepLine') }}</p>
      <RouterLink class="button primary" to="/declare/status">{{ t('declare.look') }}</RouterLink>
    </section>
    <template v-else>
      <p class="quiet">{{ t('declare.lead') }}</p>
      <form :ref="attach" class="card stack" @submit.prevent="submit">
        <template v-if="!member">
          <Field
            v-model="name"
            :label="t('declare.name')"
            limit="Declare.name"
            autocomplete="name"
            testid="declare-name"
          />
          <Field v-model="category" :label="t('declare.category')" optional testid="declare-category">
            <option v-for="it in CATEGORIES" :key="it" :value="it">
              {{ it === 'guest' ? t('declare.none') : term('category', it) }}
            </option>
          </Field>
          <Field
            v-if="joins"
            v-model="joined"
            :label="t('declare.joined')"
            type="month"
            min="1921-07"
            testid="declare-joined"
          />
        </template>
        <Field
          v-if="counties?.length !== 0"
          v-model="region"
          :label="t('find.region')"
          optional
          testid="declare-region"
        >
          <option value="">{{ t('declare.regionUnknown') }}</option>
          <option v-for="it in counties" :key="it.region" :value="it.region">{{ it.name }}</option>
        </Field>
        <Field
          v-model="place"
          :label="t('declare.place')"
          limit="Declare.place"
          :placeholder="t('declare.placeHint')"
          testid="declare-place"
        />
        <Field
          v-model="employer"
          :label="t('declare.employer')"
          limit="Declare.employer"
          optional
          autocomplete="organization"
        />
        <Field v-model="phone" :label="t('declare.phone')" optional type="tel" autocomplete="tel" />
        <Field v-model="note" :label="t('declare.note')" limit="Declare.note" optional />
        <p class="small quiet">{{ t('declare.purpose') }}</p>
        <RefusalNote :refusal="refusal" />
        <button class="button primary" :disabled="busy" data-testid="declare-submit">
          {{ t('declare.submit') }}
        </button>
      </form>
      <RouterLink v-if="!member" class="link" to="/declare/status" data-testid="declare-status">{{
        t('declare.haveReceipt')
      }}</RouterLink>
      <RouterLink v-if="!member" class="link" to="/sign-in">{{ t('declare.signIn') }}</RouterLink>
    </template>
  </div>
</template>

<style scoped>
.receipt {
  font-size: 1.375rem;
  letter-spacing: 0.06em;
  padding: 12px;
  border-radius: var(--r-m);
  background: var(--sunken);
  text-align: center;
  user-select: all;
}
</style>
