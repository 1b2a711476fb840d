using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Registry;

/// <summary>How pocket members are invited, found again, and told apart.</summary>
public abstract partial class PocketTests
{
    private Invitations Invitations => hub.Services.GetRequiredService<Invitations>();

    private PocketService Pockets => hub.Services.GetRequiredService<PocketService>();

    private FoundAgain Found => hub.Services.GetRequiredService<FoundAgain>();

    [Fact]
    public async Task An_invitation_is_a_filled_in_transfer_that_its_member_accepts_puts_off_or_declines()
    {
        var town = await Town.BuildAsync(hub);
        var officer = await town.ActorAsync(town.FromOfficer);
        var (willing, settled) = (
            await town.ActorAsync(await town.MemberAsync(relation: Relation.Pocket)),
            await town.ActorAsync(await town.MemberAsync(relation: Relation.Unknown))
        );
        Assert.Equal(
            TransferRefusals.Pocket,
            await Invitations.Invite(officer, await town.MemberAsync(), new(town.Request()))
        );
        Assert.Equal(
            CommonRefusals.NotFound,
            await Invitations.Invite(await town.ActorAsync(town.ToOfficer), willing.Member, new(town.Request()))
        );
        Town.Ok(await Invitations.Invite(officer, willing.Member, new(town.Request())));
        Town.Ok(await Invitations.Invite(officer, settled.Member, new(town.Request())));
        var (first, second) = ((await Open(willing))!.Transfer, (await Open(settled))!.Transfer);

        Assert.Equal(CommonRefusals.NotFound, await Answer(settled, first, InvitationAnswer.Accept));
        Town.Ok(await Answer(willing, first, InvitationAnswer.Later));
        Assert.Equal(InvitationAnswer.Later, (await Open(willing))!.Answer);
        Assert.All(
            await Task.WhenAll(
                Answer(willing, first, InvitationAnswer.Accept),
                Answer(willing, first, InvitationAnswer.Accept)
            ),
            Town.Ok
        );
        Town.Ok(await Answer(settled, second, InvitationAnswer.Elsewhere));

        Assert.True(
            await town.CaseAsync(first) is { Kind: TransferKind.In, IsSent: true } sent && sent.Target == town.From.Id
        );
        Assert.Equal((null, null), (await Open(willing), await Open(settled)));
        var line = (
            await Pockets.People(officer, town.From.Path, Relation.Unknown, null, hub.Clock.GetUtcNow())
        ).Lines.Single();
        Assert.Equal(
            (InvitationAnswer.Elsewhere, "老家村党支部", OutreachMethod.Invitation),
            (line.Answer, line.AnswerPlace, line.Way)
        );

        Task<Invitation?> Open(Actor member) => Invitations.Open(member.Member, hub.Clock.GetUtcNow());

        Task<Refusal?> Answer(Actor member, string transfer, InvitationAnswer answer) =>
            Invitations.Answer(member, transfer, new(town.Request(), answer, "老家村党支部"), hub.Clock.GetUtcNow());
    }

    [Fact]
    public async Task An_invitation_is_taken_back_until_it_is_answered_and_the_member_can_be_sought_again_at_once()
    {
        var town = await Town.BuildAsync(hub);
        var (officer, now) = (await town.ActorAsync(town.FromOfficer), hub.Clock.GetUtcNow());
        var member = await town.ActorAsync(await town.MemberAsync(relation: Relation.Pocket));
        Town.Ok(await Invitations.Invite(officer, member.Member, new(town.Request())));
        Assert.Equal(CommonRefusals.NotFound, await Withdraw(await town.ActorAsync(town.ToOfficer)));

        Town.Ok(await Withdraw(officer));
        Assert.Null(await Invitations.Open(member.Member, now));
        Assert.Equal(0, (await Line()).Sought);

        Town.Ok(await Invitations.Invite(officer, member.Member, new(town.Request())));
        var transfer = (await Invitations.Open(member.Member, now))!.Transfer;
        Town.Ok(await Invitations.Answer(member, transfer, new(town.Request(), InvitationAnswer.Accept, null), now));
        Assert.Equal(TransferRefusals.OutreachAnswered, await Withdraw(officer));

        async Task<PocketLine> Line() =>
            (await Pockets.People(officer, town.From.Path, Relation.Pocket, null, now)).Lines.Single();

        async Task<Refusal?> Withdraw(Actor actor) =>
            await hub
                .Services.GetRequiredService<OutreachAmendments>()
                .Withdraw(
                    actor,
                    member.Member,
                    new(town.Request(), (await Line()).SoughtAt!.Value.ToUnixTimeMilliseconds(), "点错了人")
                );
    }

    [Fact]
    public async Task A_member_gets_one_invitation_or_visit_in_30_days_whoever_sends_it()
    {
        var town = await Town.BuildAsync(hub);
        var (own, above, member) = (
            await town.ActorAsync(town.FromOfficer),
            await town.ActorAsync(town.EastOfficer),
            await town.MemberAsync(relation: Relation.Pocket)
        );

        var race = await Task.WhenAll(
            Invitations.Invite(own, member, new(town.Request())),
            Pockets.Seek(above, member, new(town.Request(), OutreachMethod.Visit))
        );

        Assert.Equal([TransferRefusals.PocketSoon], race.OfType<Refusal>());
        hub.Clock.Advance(TimeSpan.FromDays(30) - TimeSpan.FromMinutes(5));
        Assert.Equal(TransferRefusals.PocketSoon, await Invitations.Invite(above, member, new(town.Request())));
        hub.Clock.Advance(TimeSpan.FromMinutes(5));
        Town.Ok(await Invitations.Invite(above, member, new(town.Request())));
    }

    [Fact]
    public async Task Found_again_is_who_registers_within_12_months_and_each_counts_once()
    {
        var town = await Town.BuildAsync(hub);
        var officer = await town.ActorAsync(town.FromOfficer);
        var (twice, late, uninvited) = (
            await town.MemberAsync(relation: Relation.Pocket),
            await town.MemberAsync(relation: Relation.Pocket),
            await town.MemberAsync(relation: Relation.Pocket)
        );
        Town.Ok(await Invitations.Invite(officer, twice, new(town.Request())));
        Town.Ok(await Invitations.Invite(officer, late, new(town.Request())));
        hub.Clock.Advance(TimeSpan.FromDays(31));
        Town.Ok(await Pockets.Seek(officer, twice, new(town.Request(), OutreachMethod.Visit)));
        hub.Clock.Advance(TimeSpan.FromDays(336));

        foreach (var member in new[] { twice, late, uninvited })
        {
            await StandAsync(member, town.From.Id, Relation.Registered);
        }

        Assert.True(await Found.Ever(town.Root.Path) is { Numerator: 1, Denominator: 2 });
        Assert.Equal(
            [twice],
            (await Found.People(town.Root.Path, ListMark.Parse(null), default))
                .Where(static it => it.FoundAt is not null)
                .Select(static it => it.Member)
        );
    }

    [Fact]
    public async Task Who_declares_through_the_card_of_a_grid_counts_as_found_by_it()
    {
        var town = await Town.BuildAsync(hub);
        var (grid, declarations) = (
            await town.Scene.NodeAsync(town.East, "一号网格", NodeKind.Grid),
            hub.Services.GetRequiredService<DeclarationService>()
        );
        string[] ids = [Town.NewId("d-"), Town.NewId("d-"), Town.NewId("d-")];
        foreach (var (id, card) in ids.Zip([grid.Id, grid.Id, town.From.Id]))
        {
            Town.Ok(
                await declarations.Declare(
                    id,
                    null,
                    new Declare(null, null, "周青", Category.Full, "2010-07", null, "西岸街道", "", null, "", card),
                    "hash"
                )
            );
        }

        Assert.Equal((2, 2), await Counted());
        Town.Ok(
            await declarations.Answer(await town.ActorAsync(town.EastOfficer), ids[0], new(town.Request(), "不是党员"))
        );
        Town.Ok(
            await declarations.Accept(
                await town.ActorAsync(town.EastOfficer),
                ids[1],
                new(town.Request(), town.From.Id, Category.Full, Relation.Pocket)
            )
        );
        Assert.Equal((1, 0), await Counted());

        async Task<(int, int)> Counted() =>
            (await Found.Grids(town.Root.Path, ListMark.Parse(null), default))
                .Select(static it => (it.Found, it.Waiting))
                .Single();
    }

    [Fact]
    public async Task The_same_name_and_phone_on_two_rosters_is_perhaps_one_person_and_is_never_merged()
    {
        var town = await Town.BuildAsync(hub);
        var (namesakes, officer) = (
            hub.Services.GetRequiredService<Namesakes>(),
            await town.ActorAsync(town.FromOfficer)
        );
        var (here, there) = (await town.MemberAsync(relation: Relation.Pocket), await town.MemberAsync(town.To));
        await town.Scene.MemberAsync(town.From, "赵六", relation: Relation.Pocket);

        Assert.Equal([here], await Marked());
        Assert.Equal(
            "一支部",
            (await namesakes.Below(town.To.Path, ListMark.Parse(null))).Single(it => it.Member == there).OtherNodeName
        );
        Assert.Equal(CommonRefusals.NotFound, await namesakes.TellApart(officer, there, new(town.Request())));
        Town.Ok(await namesakes.TellApart(officer, here, new(town.Request())));

        Assert.Empty(await Marked());
        Assert.DoesNotContain(await namesakes.Below(town.Root.Path, ListMark.Parse(null)), it => it.Member == there);
        Assert.Equal([town.To.Id], await town.HomesAsync(there));

        async Task<IEnumerable<string?>> Marked() =>
            (await Pockets.People(officer, town.From.Path, null, null, hub.Clock.GetUtcNow()))
                .Lines.Where(static it => it.Namesake)
                .Select(static it => it.Member);
    }
}
