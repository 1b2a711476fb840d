using Grains.Tests.Support;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Organisation;

/// <summary>What a member's devices share.</summary>
public sealed class OwnStateTests(SqliteGrains hub) : IClassFixture<SqliteGrains>
{
    private readonly IOwnStateGrain _own = hub.Grains.GetGrain<IOwnStateGrain>($"m-{Guid.NewGuid():N}");

    [Fact]
    public async Task Of_two_devices_the_last_word_holds_and_what_was_sent_leaves_no_draft()
    {
        Assert.Null(await _own.SaveDraft("g-1", "从手机上"));
        Assert.Null(await _own.SaveDraft("q-1", "想问一下"));
        Assert.Null(await _own.SaveDraft("g-1", "从电脑上"));
        Assert.Equal(
            [("q-1", "想问一下"), ("g-1", "从电脑上")],
            (await _own.Read()).Drafts.Select(static draft => (draft.Place, draft.Text))
        );
        Assert.Null(await _own.SaveDraft("g-1", ""));
        Assert.Equal(["q-1"], (await _own.Read()).Drafts.Select(static draft => draft.Place));
    }

    [Fact]
    public async Task Drafts_are_bounded_in_length_number_and_age()
    {
        Assert.Equal(
            CommonRefusals.PostTooLong,
            await _own.SaveDraft("g-1", new string('长', OwnLimits.DraftCodePoints + 1))
        );
        Assert.Equal(CommonRefusals.Invalid, await _own.SaveDraft("b-1", "不是可以发言的地方"));
        for (var i = 0; i <= OwnLimits.MaxDrafts; i++)
        {
            Assert.Null(await _own.SaveDraft($"g-{i}", "草稿"));
        }

        var held = (await _own.Read()).Drafts;
        Assert.Equal((OwnLimits.MaxDrafts, "g-1"), (held.Length, held[0].Place));
        hub.Clock.Advance(OwnLimits.DraftAge);
        Assert.Empty((await _own.Read()).Drafts);
    }

    [Fact]
    public async Task What_was_seen_only_goes_forward()
    {
        Assert.Null(await _own.MarkPointsSeen(7));
        Assert.Null(await _own.MarkPointsSeen(3));
        Assert.Equal(7, (await _own.Read()).Points);
    }

    [Fact]
    public async Task A_gathering_or_a_group_is_muted_and_heard_again_and_the_formal_branch_always_heard()
    {
        Assert.Null(await _own.Mute("v-1", true));
        Assert.Null(await _own.Mute("g-1", true));
        Assert.Null(await _own.Mute("v-1", true));
        Assert.Equal(["v-1", "g-1"], (await _own.Read()).Muted);
        Assert.Null(await _own.Mute("v-1", false));
        Assert.Equal(["g-1"], (await _own.Read()).Muted);
        Assert.Equal(CommonRefusals.Invalid, await _own.Mute("b-1", true));
    }
}
