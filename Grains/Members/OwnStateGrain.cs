using Platform.Organisation;

namespace Grains.Members;

/// <summary>
/// Holds what a member's devices share: unsent drafts, muted rooms, read positions in chats and the points already
/// seen. It uses Orleans persistence, because no query reads this state and no other data must be committed with it. It
/// is separate from <see cref="MemberGrain"/>, which thousands activate at once without needing any of this.
/// </summary>
[CollectionAgeLimit(Minutes = 5)]
internal sealed class OwnStateGrain([PersistentState("own")] IPersistentState<OwnState> store, TimeProvider clock)
    : Grain,
        IOwnStateGrain
{
    private bool _hasUnstoredMarks;

    public Task<OwnState> Read() =>
        Task.FromResult(store.State with { Drafts = [.. WithoutExpired(store.State.Drafts)] });

    /// <summary>Saves the draft for the room with the id <paramref name="place"/>. An empty text deletes it.</summary>
    public Task<Refusal?> SaveDraft(string place, string text)
    {
        var refusal =
            !IsShortEnough(place) || RoomId.KindOf(place) is RoomKind.None ? CommonRefusals.Invalid
            : PlainText.CodePoints(text) > OwnLimits.DraftCodePoints ? CommonRefusals.PostTooLong
            : null;
        if (
            refusal is not null
            || text == (WithoutExpired(store.State.Drafts).FirstOrDefault(draft => draft.Place == place)?.Text ?? "")
        )
        {
            return Task.FromResult(refusal);
        }

        var others = WithoutExpired(store.State.Drafts).Where(draft => draft.Place != place);
        var drafts =
            text.Length == 0
                ? others
                : others.Append(new OwnDraft(place, text, clock.Now())).TakeLast(OwnLimits.MaxDrafts);
        return SaveAndNotify(store.State with { Drafts = [.. drafts] }, "drafts");
    }

    /// <summary>
    /// Mutes or unmutes the meeting, chat or self-founded group with the id <paramref name="place"/>.
    /// </summary>
    public Task<Refusal?> Mute(string place, bool muted)
    {
        var isVirtualBranchOrLifeGroup = place is ['v' or 'l', '-', ..];
        if (!IsShortEnough(place) || !(RoomId.IsMeeting(place) || RoomId.IsChat(place) || isVirtualBranchOrLifeGroup))
        {
            return Task.FromResult<Refusal?>(CommonRefusals.Invalid);
        }

        var others = store.State.Muted.Where(id => id != place);
        return store.State.Muted.Contains(place) == muted
            ? Task.FromResult<Refusal?>(null)
            : SaveAndNotify(
                store.State with
                {
                    Muted = muted ? [.. others.Append(place).TakeLast(OwnLimits.MaxMuted)] : [.. others],
                },
                "muted"
            );
    }

    public async Task<Refusal?> MarkRead(string chat, long seq) =>
        await MarkReadInMemory(chat, seq) ?? (_hasUnstoredMarks ? await SaveAndNotify(store.State, "read") : null);

    /// <summary>Advances the read position in memory only. The next write or the deactivation stores it.</summary>
    public Task<Refusal?> MarkReadInMemory(string chat, long seq)
    {
        if (!RoomId.IsChat(chat))
        {
            return Task.FromResult<Refusal?>(CommonRefusals.Invalid);
        }

        if (!store.State.Read.Any(mark => mark.Place == chat && mark.Seq >= seq))
        {
            var others = store.State.Read.Where(mark => mark.Place != chat);
            store.State = store.State with
            {
                Read = [.. others.Append(new OwnMark(chat, seq)).TakeLast(OwnLimits.MaxMarks)],
            };
            _hasUnstoredMarks = true;
            GrainFactory.Notify(this.GetPrimaryKeyString(), new Notice(NoticeKinds.ChatRead, $"{chat}/{seq}"));
        }

        return Task.FromResult<Refusal?>(null);
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) =>
        _hasUnstoredMarks ? store.WriteStateAsync(cancellationToken) : Task.CompletedTask;

    public Task<Refusal?> MarkPointsSeen(long points) =>
        points <= store.State.Points
            ? Task.FromResult<Refusal?>(null)
            : SaveAndNotify(store.State with { Points = points }, "seen");

    /// <summary>Stores the state, and notifies the member's devices which part of it has changed.</summary>
    private async Task<Refusal?> SaveAndNotify(OwnState next, string key)
    {
        try
        {
            store.State = next;
            _hasUnstoredMarks = false;
            await store.WriteStateAsync();
        }
        catch (Exception fault) when (fault is not OperationCanceledException)
        {
            // The write may or may not have happened. Deactivate, so that the next call reads what is stored.
            DeactivateOnIdle();
            return (fault.GetBaseException() as StateNotStoredException)?.Refusal ?? CommonRefusals.Unavailable;
        }

        GrainFactory.Notify(this.GetPrimaryKeyString(), new Notice(NoticeKinds.Own, key));
        return null;
    }

    private IEnumerable<OwnDraft> WithoutExpired(OwnDraft[] drafts)
    {
        var oldest = clock.Now() - OwnLimits.DraftAge;
        return drafts.Where(draft => draft.At > oldest);
    }

    private static bool IsShortEnough(string id) => id.Length <= OwnLimits.IdLength || RoomId.IsChat(id);
}
