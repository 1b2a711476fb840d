<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { declare, newReceipt, readCounties, readOwnDeclaration } from '@/member/organisation/rights/api'
import type { Category } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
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
          <div class="field">
            <label for="declare-name">{{ t('declare.name') }}</label>
            <input
              id="declare-name"
              v-model="name"
              class="input"
              autocomplete="name"
              maxlength="40"
              required
              data-testid="declare-name"
            />
          </div>
          <div class="field">
            <label for="declare-category">{{ t('declare.category') }}</label>
            <select id="declare-category" v-model="category" class="input" data-testid="declare-category">
              <option v-for="it in CATEGORIES" :key="it" :value="it">
                {{ it === 'guest' ? t('declare.none') : term('category', it) }}
              </option>
            </select>
          </div>
          <div v-if="joins" class="field">
            <label for="declare-joined">{{ t('declare.joined') }}</label>
            <input
              id="declare-joined"
              v-model="joined"
              class="input"
              type="month"
              min="1921-07"
              required
              data-testid="declare-joined"
            />
          </div>
        </template>
        <div v-if="counties?.length !== 0" class="field">
          <label for="declare-region">{{ t('find.region') }}</label>
          <select id="declare-region" v-model="region" class="input" data-testid="declare-region">
            <option value="">{{ t('declare.regionUnknown') }}</option>
            <option v-for="it in counties" :key="it.region" :value="it.region">{{ it.name }}</option>
          </select>
        </div>
        <div class="field">
          <label for="declare-place">{{ t('declare.place') }}</label>
          <input
            id="declare-place"
            v-model="place"
            class="input"
            maxlength="100"
            required
            :placeholder="t('declare.placeHint')"
            data-testid="declare-place"
          />
        </div>
        <div class="field">
          <label for="declare-employer">{{ t('declare.employer') }}</label>
          <input
            id="declare-employer"
            v-model="employer"
            class="input"
            maxlength="200"
            autocomplete="organization"
          />
        </div>
        <div class="field">
          <label for="declare-phone">{{ t('declare.phone') }}</label>
          <input id="declare-phone" v-model="phone" class="input" type="tel" autocomplete="tel" />
        </div>
        <div class="field">
          <label for="declare-note">{{ t('declare.note') }}</label>
          <textarea id="declare-note" v-model="note" class="input" rows="2" maxlength="200" />
        </div>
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
