<script setup lang="ts">
import { computed, onMounted, ref, shallowRef } from 'vue'
import { readChannels } from '@/shared/api/gatherings'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { askCode, chooseWay, confirmCode, stopWay, type OwnPhone, type DeliveryChannel } from './api'
import { canPush, pushHere } from './push'

/** Where messages reach me, in the order in which that is tried, and what I can add. */
const props = defineProps<{ accounts: OwnPhone['accounts'] }>()
const emit = defineEmits<{ change: [] }>()
const { t } = useFormat()
const MESSENGERS: DeliveryChannel[] = ['weCom', 'dingTalk', 'feishu']
const OWN = ['webPush', 'mail', 'sms'] as const

const channels = shallowRef<DeliveryChannel[]>([])
// Without them there is nothing to add; what is there already is shown all the same.
onMounted(() =>
  readChannels()
    .then((read) => (channels.value = read))
    .catch(() => undefined),
)
const open = (way: DeliveryChannel) =>
  channels.value.includes(way) && !props.accounts.some((it) => it.channel === way)
const apps = computed(() =>
  MESSENGERS.filter(open)
    .map((way) => t(`notices.way.${way}`))
    .join(t('notices.or')),
)
const more = computed(() => OWN.filter((way) => open(way) && (way !== 'webPush' || canPush())))
/** Browsers' services cannot be reached from everywhere: nobody should rely on them alone. */
const alone = computed(
  () =>
    props.accounts
      .filter((it) => it.channel !== 'sms')
      .map((it) => it.channel)
      .join() === 'webPush',
)

const denied = ref(false)
const { refusal, submit: push } = useCommand(async () => {
  denied.value = !(await pushHere())
  emit('change')
})
const asked = ref<'mail' | 'sms'>()
const sent = ref(false)
const address = ref('')
const code = ref('')
function add(way: (typeof OWN)[number]) {
  if (way === 'webPush') return push()
  asked.value = way
  sent.value = false
  code.value = ''
}
async function send() {
  if (!sent.value) {
    await askCode(asked.value!, asked.value === 'mail' ? address.value.trim() : undefined)
    sent.value = true
    return
  }
  await confirmCode(asked.value!, code.value)
  asked.value = undefined
  emit('change')
}
const change = shallowRef<() => Promise<unknown>>()
const { refusal: kept, submit } = useCommand(async () => {
  await change.value!()
  emit('change')
})
function run(it: () => Promise<unknown>) {
  change.value = it
  return submit()
}
</script>

<template>
  <p class="small quiet">{{ t(accounts.length ? 'notices.order' : 'notices.unlinked') }}</p>
  <ul v-if="accounts.length" class="list">
    <li v-for="it in accounts" :key="it.channel" class="spread" :data-testid="`way-${it.channel}`">
      <span>
        {{ t(`notices.way.${it.channel}`) }}
        <span class="small quiet">{{ it.address }} {{ t('notices.verified') }}</span>
        <span v-if="it.silent" class="small">
          {{ t('notices.silent') }}
          <button
            type="button"
            class="link"
            :data-testid="`choose-${it.channel}`"
            @click="run(() => chooseWay(it.channel))"
          >
            {{ t('notices.choose') }}
          </button>
        </span>
      </span>
      <button
        type="button"
        class="button small"
        :aria-label="t('notices.stop', { way: t(`notices.way.${it.channel}`) })"
        :data-testid="`stop-${it.channel}`"
        @click="run(() => stopWay(it.channel))"
      >
        {{ t('notices.stop', { way: '' }) }}
      </button>
    </li>
  </ul>
  <p v-if="alone" class="small" data-testid="way-alone">{{ t('notices.alone') }}</p>
  <p v-if="apps" class="small quiet">{{ t('notices.messenger', { apps }) }}</p>
  <div v-if="more.length" class="row">
    <button
      v-for="way in more"
      :key="way"
      type="button"
      class="button"
      :data-testid="`add-${way}`"
      @click="add(way)"
    >
      {{ t(`notices.add.${way}`) }}
    </button>
  </div>
  <p v-if="denied" role="alert">{{ t('notices.denied') }}</p>
  <RefusalNote :refusal="refusal ?? kept" />
  <FormSheet
    v-if="asked"
    :title="t(`notices.add.${asked}`)"
    :confirm="t(sent ? 'notices.confirm' : 'notices.send')"
    testid="way-send"
    :run="send"
    @close="asked = undefined"
  >
    <template v-if="sent">
      <p>{{ t('notices.codeLine') }}</p>
      <Field
        v-model="code"
        :label="t('notices.code')"
        inputmode="numeric"
        autocomplete="one-time-code"
        testid="way-code"
      />
    </template>
    <Field
      v-else-if="asked === 'mail'"
      v-model="address"
      :label="t('notices.address')"
      type="email"
      autocomplete="email"
      testid="way-address"
    />
    <p v-else>{{ t('notices.smsLine') }}</p>
  </FormSheet>
</template>
