<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { spaced } from '@/shared/format/number'
import { useFormat } from '@/shared/format/useFormat'
import { useSession } from '@/shared/stores/session'
import AskLink from '@/member/cases/ask/AskLink.vue'
import { DuesCard } from '@/member/dues/lazy'
import Attendance from './Attendance.vue'
import Devices from './Devices.vue'
import Rights from './Rights.vue'
import Avatar from '@/shared/components/Avatar.vue'
import PageLinks from '@/shared/components/PageLinks.vue'
import Settings from './Settings.vue'

const Glance = defineAsyncComponent(() => import('./Glance.vue'))
const { t, term } = useFormat()
const session = useSession()
const me = computed(() => session.me)
const shown = ref(false)
</script>

<template>
  <div v-if="me" class="page with-side">
    <div class="stack">
      <header class="row">
        <Avatar :id="me.member" :name="me.name" you />
        <h1>{{ me.name }}</h1>
        <span class="tag">{{ term('category', me.category) }}</span>
        <span class="tag">{{
          me.relation === 'registered'
            ? term('relation', me.relation)
            : `${t('terms.unregistered')} · ${term('relation', me.relation)}`
        }}</span>
      </header>
      <section class="card">
        <dl>
          <dt>{{ t(me.relation === 'registered' ? 'me.formal' : 'me.working') }}</dt>
          <dd class="path">
            <template v-for="(node, index) in me.nodePath" :key="node.id">
              <RouterLink v-if="index === me.nodePath.length - 1" class="link" :to="`/branch/${node.id}`">{{
                node.name
              }}</RouterLink>
              <span v-else>{{ node.name }}<i aria-hidden="true"> ›</i></span>
            </template>
          </dd>
          <template v-if="me.offices.length">
            <dt>{{ t('me.offices') }}</dt>
            <dd v-for="office in me.offices" :key="office.node + office.role">
              {{ office.nodeName }} · {{ term('role', office.role) }}
            </dd>
          </template>
          <dd v-if="me.operator">
            <RouterLink class="link" to="/operate" data-testid="me-operate">{{
              t('nav.operate')
            }}</RouterLink>
          </dd>
          <dt>{{ t('me.number') }}</dt>
          <dd>
            <button
              type="button"
              class="number"
              :aria-expanded="shown"
              data-testid="me-number"
              @click="shown = !shown"
            >
              <span class="figure">{{ shown ? spaced(me.number) : '••••••••' }}</span>
              <span class="small link">{{ shown ? t('act.hide') : t('me.numberHidden') }}</span>
            </button>
          </dd>
        </dl>
      </section>
      <Glance />
      <DuesCard />
      <AskLink />
      <PageLinks under="me" />
      <Rights :rights="me.rights" />
      <Attendance />
    </div>
    <div class="stack">
      <Settings />
      <Devices />
    </div>
  </div>
</template>

<style scoped>
h1 {
  margin-right: 4px;
}
dl {
  display: grid;
  gap: 2px;
}
dt {
  font-size: 0.9375rem;
  color: var(--ink-2);
}
dd + dt {
  margin-top: 8px;
}
/* A line ends after a name, not within it. */
.path > * {
  display: inline-block;
  margin-right: 0.25em;
}
i {
  font-style: normal;
}
.number {
  display: flex;
  flex-wrap: wrap;
  gap: 2px 12px;
  align-items: baseline;
  min-height: 2.75rem;
  margin-bottom: -8px;
  padding: 0;
  text-align: left;
}
</style>
