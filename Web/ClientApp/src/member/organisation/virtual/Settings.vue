<script setup lang="ts">
import { nextTick, ref, watch } from 'vue'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import { useForm } from '@/shared/forms/useForm'
import { readMembers, type Run, type VirtualMember, type VirtualView } from './api'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useSession } from '@/shared/stores/session'
import { inNameOrder, nameOf } from '@/shared/pages/people'
import { fieldsUnder, useEdit } from '@/shared/forms/edits/useEdit'
import CountyPicker from './CountyPicker.vue'

/** For who leads: what it is called, how people join, who summons, which county, and handing the post over. */
const props = defineProps<{ view: VirtualView; run: Run }>()
const { t } = useFormat()
const session = useSession()
const edit = useEdit({
  ...fieldsUnder('virtual', ['name', 'topic', 'about', 'memberSummons']),
  openJoining: 'virtual.joinOpen',
})
const settingsOf = ({ name, topic, about, openJoining, memberSummons }: VirtualView) => ({
  name,
  topic,
  about,
  openJoining,
  memberSummons,
})
const form = ref(edit.begin(settingsOf(props.view)))
const refill = () => (form.value = edit.begin(settingsOf(props.view)))
const county = ref('')
const word = ref('')
const found = ref<VirtualMember[]>()

// The view is read again whenever somebody joins, which must not undo what is being typed.
watch(
  () => props.view,
  (view, before) => (view.id === before.id ? edit.follow(form.value, view) : refill()),
)
watch([() => props.view.county?.node, () => props.view.id], ([node]) => (county.value = node ?? ''), {
  immediate: true,
})

const {
  busy,
  refusal,
  submit: guarded,
} = useCommand(async (work: () => Promise<unknown>) => {
  await work()
})
const {
  submit: save,
  attach,
  ...saving
} = useForm(async () => {
  const moved = county.value !== (props.view.county?.node ?? '')
  const to = county.value || undefined
  const sent = { ...form.value }
  await edit.save(sent, (values, was) => props.run('settings', { ...values, was }))
  edit.begin(sent)
  await nextTick()
  edit.follow(form.value, props.view)
  if (moved) await props.run('county', { county: to, reason: '' })
})
const look = () =>
  guarded(async () => {
    const page = await readMembers(props.view.id, word.value.trim() || undefined)
    found.value = page.members.filter((it) => it.member !== session.me?.member)
  })
const offer = (member?: string) =>
  guarded(async () => {
    await props.run('offer', { member })
    found.value = undefined
  })
</script>

<template>
  <details class="card fold">
    <summary data-testid="virtual-settings">{{ t('virtual.settings') }}</summary>
    <form :ref="attach" class="stack" @submit.prevent="save">
      <Field v-model="form.name" :label="t('virtual.name')" limit="ChangeVirtual.name" />
      <Field v-model="form.topic" :label="t('virtual.topic')" limit="ChangeVirtual.topic" />
      <Field v-model="form.about" :label="t('virtual.about')" limit="ChangeVirtual.about" optional />
      <label class="row check"
        ><input v-model="form.openJoining" type="checkbox" />{{ t('virtual.joinOpen') }}</label
      >
      <label class="row check"
        ><input v-model="form.memberSummons" type="checkbox" data-testid="settings-summons" />{{
          t('virtual.memberSummons')
        }}</label
      >
      <CountyPicker v-if="view.kind === 'virtual'" v-model="county" />
      <RefusalNote :refusal="saving.refusal.value ?? refusal" />
      <button class="button primary" :disabled="busy" data-testid="settings-save">
        {{ t('virtual.save') }}
      </button>
    </form>
    <div class="stack over">
      <h2>{{ t('virtual.handOver') }}</h2>
      <p class="quiet">{{ t('virtual.handOverText') }}</p>
      <div v-if="view.heir" class="spread">
        <span>{{ t('virtual.offeredTo', { name: view.heir }) }}</span>
        <button type="button" class="button slim" :disabled="busy" @click="offer()">
          {{ t('virtual.keep') }}
        </button>
      </div>
      <form v-else class="row" @submit.prevent="look">
        <input
          v-model="word"
          class="input grow"
          type="search"
          :placeholder="t('virtual.search')"
          :aria-label="t('virtual.search')"
          data-testid="heir-search"
        />
        <button class="button slim" :disabled="busy" data-testid="heir-look">
          {{ t('virtual.search') }}
        </button>
      </form>
      <p v-if="found && !found.length" class="quiet">{{ t('virtual.nobody') }}</p>
      <ul v-if="found" class="list">
        <li v-for="it in inNameOrder(found)" :key="it.member" class="spread">
          <span>{{ nameOf(it) }} <span class="small quiet">{{ it.unit }}</span></span>
          <button
            type="button"
            class="button slim"
            :disabled="busy"
            data-testid="heir-offer"
            @click="offer(it.member)"
          >
            {{ t('virtual.offer') }}
          </button>
        </li>
      </ul>
    </div>
  </details>
</template>

<style scoped>
form.stack,
.over {
  margin-top: 12px;
}
.over {
  padding-top: 16px;
  border-top: 1px solid var(--line);
}
.grow {
  flex: 1 1 180px;
  width: auto;
}
.check {
  flex-wrap: nowrap;
  min-height: 44px;
}
.check input {
  flex: none;
  width: 20px;
  height: 20px;
}
</style>
