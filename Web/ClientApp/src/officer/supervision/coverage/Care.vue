<script setup lang="ts">
import { computed, ref } from 'vue'
import type { EnterprisePageView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { useSession } from '@/shared/stores/session'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import Act from './Act.vue'
import { endTie, recordVisit, setMass } from './api'
import MassSheet from './MassSheet.vue'
import TieSheet from './TieSheet.vue'

/** On an enterprise's page: who looks after it, its visits, and its union, youth league and women's federation. */
const props = defineProps<{ page: EnterprisePageView }>()
const emit = defineEmits<{ changed: [] }>()
const { t, date } = useFormat()
const session = useSession()
const unit = computed(() => props.page.enterprise)
const visits = computed(
  () => props.page.mayChange || props.page.ties.some((it) => it.held && it.member === session.me?.member),
)
const sheet = ref<'tie' | 'mass'>()
</script>

<template>
  <section class="card stack" data-testid="enterprise-care">
    <h2>{{ t('coverage.care') }}</h2>
    <p v-if="!page.ties.length" class="quiet">{{ t('coverage.nobodyTied') }}</p>
    <ul class="list">
      <li v-for="it in page.ties" :key="it.id" class="spread">
        <p>
          <strong><PersonName :of="it" /></strong> <span class="tag">{{
            t(`coverage.post.${it.kind}`)
          }}</span>
          <span v-if="!it.held" class="small quiet"> {{ t('coverage.postEnded') }}</span>
        </p>
        <Act
          v-if="page.mayChange"
          bare
          :word="t('coverage.untie')"
          :about="nameOf(it)"
          :run="() => endTie(it.id)"
          @done="emit('changed')"
        />
      </li>
    </ul>
    <div class="row">
      <button
        v-if="page.mayChange"
        type="button"
        class="button slim"
        data-testid="tie-open"
        @click="sheet = 'tie'"
      >
        {{ t('coverage.assign') }}
      </button>
      <Act
        v-if="visits"
        :word="t('coverage.visitedToday')"
        :run="() => recordVisit(unit.id)"
        @done="emit('changed')"
      />
    </div>
    <details v-if="page.visits.length" class="fold">
      <summary>{{ t('coverage.lastVisit', { day: date(page.visits[0]!.day) }) }}</summary>
      <ul class="list">
        <li v-for="(it, at) in page.visits" :key="at">{{ date(it.day) }} · {{ it.name }}</li>
      </ul>
    </details>
  </section>
  <section class="card stack">
    <h2>{{ t('coverage.mass.title') }}</h2>
    <p v-if="!page.massOrganisations.length" class="quiet">{{ t('coverage.mass.none') }}</p>
    <ul class="list">
      <li v-for="it in page.massOrganisations" :key="it.kind" class="spread">
        <p>
          {{ t(`coverage.mass.${it.kind}`) }} · {{ t('coverage.mass.since', { day: date(it.foundedOn) }) }}
        </p>
        <Act
          v-if="page.mayChange"
          bare
          :word="t('coverage.withdraw')"
          :about="t(`coverage.mass.${it.kind}`)"
          :run="() => setMass(unit.id, it.kind)"
          @done="emit('changed')"
        />
      </li>
    </ul>
    <div v-if="page.mayChange" class="row">
      <button type="button" class="button slim" @click="sheet = 'mass'">{{ t('coverage.mass.add') }}</button>
    </div>
  </section>
  <component
    :is="sheet === 'mass' ? MassSheet : TieSheet"
    v-if="sheet"
    :id="unit.id"
    :name="unit.name"
    @changed="emit('changed')"
    @close="sheet = undefined"
  />
</template>
