<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import QrCode from '@/shared/pages/QrCode.vue'
import { askBrowser } from '@/public/organisation/factor/passkey'
import { post } from '@/shared/api/http'
import { refusalOf } from '@/shared/api/refusal'
import type { AuthenticatorKey } from '@/shared/api/schema'
import { deviceName } from '@/shared/api/session'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import FormSheet from '@/shared/components/FormSheet.vue'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'
import { useSession } from '@/shared/stores/session'
import RecoveryCodes from './RecoveryCodes.vue'

/** The member's second factors: an authenticator app, passkeys, and recovery codes for when those are lost. */
const { t, date } = useFormat()
const session = useSession()
const { data, refusal: unread, load } = useGet('/api/me/factors')
const offer = shallowRef<AuthenticatorKey>()
const code = ref('')
const codes = ref<string[]>([])
const asking = shallowRef<{ word: 'drop' | 'renew'; work: () => Promise<unknown> }>()
/** What waits for the password to be typed again. */
const waiting = shallowRef<() => Promise<unknown>>()
const password = ref('')

const { refusal, submit: run } = useCommand(async (work: () => Promise<unknown>) => {
  try {
    await work()
  } catch (error) {
    if (refusalOf(error).rule !== 'factor.confirm') throw error
    waiting.value = work
  }
})
async function confirm() {
  await post('/api/me/factors/confirm', { password: password.value })
  const work = waiting.value!
  waiting.value = undefined
  password.value = ''
  await run(work)
}
async function changed(recovery?: { codes: string[] }) {
  codes.value = recovery?.codes ?? []
  offer.value = undefined
  await Promise.all([load(), session.load()])
}
async function offerApp() {
  offer.value = await post('/api/me/factors/app/offer', {})
  code.value = ''
}
const addApp = () => post('/api/me/factors/app', { code: code.value }).then(changed)
async function addPasskey() {
  const answer = await askBrowser(
    'startRegistration',
    (await post('/api/me/factors/passkey/offer', {})).options,
  )
  await changed(await post('/api/me/factors/passkey', { answer, name: deviceName(navigator.userAgent) }))
}
const drop = (passkey?: string) =>
  (asking.value = { word: 'drop', work: () => post('/api/me/factors/drop', { passkey }).then(changed) })
const renew = () =>
  (asking.value = { word: 'renew', work: () => post('/api/me/factors/recovery', {}).then(changed) })
</script>

<template>
  <section class="card stack" data-testid="factors">
    <h2>{{ t('account.factors') }}</h2>
    <StateBlock v-if="unread" :refusal="unread" retry @retry="load" />
    <Loading v-else-if="!data" :rows="3" />
    <template v-else>
      <p v-if="data.factors.dueAt && !data.factors.isOn" role="status" data-testid="factor-due">
        {{
          session.me?.mustEnrol ? t('account.required') : t('account.due', { day: date(data.factors.dueAt) })
        }}
      </p>
      <p class="quiet">{{ t(data.factors.isOn ? 'account.on' : 'account.off') }}</p>
      <ul v-if="data.factors.isOn" class="list">
        <li v-if="data.factors.hasApp" class="spread" data-testid="factor-app">
          <p>{{ t('account.app') }}</p>
          <button type="button" class="button slim" @click="drop()">{{ t('account.drop.do') }}</button>
        </li>
        <li v-for="it in data.factors.passkeys" :key="it.id" class="spread" data-testid="factor-passkey">
          <div>
            <p>{{ t('account.passkey') }}</p>
            <p class="small quiet">{{ [it.name, date(it.at)].filter(Boolean).join(' · ') }}</p>
            <p v-if="it.host !== data.host" class="small">{{ t('account.ended', { host: it.host }) }}</p>
          </div>
          <button type="button" class="button slim" @click="drop(it.id)">{{ t('account.drop.do') }}</button>
        </li>
        <li class="spread">
          <p data-testid="recovery-left">{{ t('account.left', { n: data.factors.recoveryCodes }) }}</p>
          <button type="button" class="button slim" @click="renew">{{ t('account.renew.do') }}</button>
        </li>
      </ul>
      <div class="row">
        <button
          v-if="!data.factors.hasApp"
          type="button"
          class="button"
          :class="{ primary: !data.factors.isOn }"
          data-testid="add-app"
          @click="run(offerApp)"
        >
          {{ t('account.addApp') }}
        </button>
        <button
          v-if="data.passkeysPossible"
          type="button"
          class="button"
          data-testid="add-passkey"
          @click="run(addPasskey)"
        >
          {{ t('account.addPasskey') }}
        </button>
      </div>
      <p v-if="data.passkeysPossible" class="small quiet">
        {{ t('account.passkeyLine', { host: data.host }) }}
      </p>
      <RefusalNote :refusal="refusal" />
    </template>
    <ConfirmSheet
      v-if="asking"
      :title="t(`account.${asking.word}.ask`)"
      :text="t(`account.${asking.word}.effect`)"
      :confirm="t(`account.${asking.word}.do`)"
      :run="() => run(asking!.work)"
      @close="asking = undefined"
    />
    <FormSheet
      v-else-if="waiting"
      :title="t('account.confirm')"
      :confirm="t('account.next')"
      testid="factor-confirm"
      :run="confirm"
      @close="waiting = undefined"
    >
      <Field
        v-model="password"
        :label="t('signIn.password')"
        type="password"
        autocomplete="current-password"
      />
      <p class="small quiet">{{ t('account.confirmLine') }}</p>
    </FormSheet>
    <FormSheet
      v-else-if="offer"
      :title="t('account.addApp')"
      :confirm="t('account.turnOn')"
      testid="app-confirm"
      :run="addApp"
      @close="offer = undefined"
    >
      <p>{{ t('account.scan') }}</p>
      <QrCode class="qr" :address="offer.address" :aria-label="t('account.qr')" />
      <a class="link key" :href="offer.address" data-testid="app-key">{{
        offer.key.replace(/(.{4})/g, '$1 ').trim()
      }}</a>
      <Field
        v-model="code"
        :label="t('account.code')"
        inputmode="numeric"
        autocomplete="one-time-code"
        testid="app-code"
      />
    </FormSheet>
    <RecoveryCodes v-else-if="codes.length" :codes="codes" @close="codes = []" />
  </section>
</template>

<style scoped>
.qr {
  width: 11rem;
  margin: 0 auto;
}
.key {
  justify-content: center;
  font-family: ui-monospace, 'DejaVu Sans Mono', monospace;
  text-align: center;
}
</style>
