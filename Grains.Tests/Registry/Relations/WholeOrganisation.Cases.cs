using Grains.Tests.Organisation;
using Grains.VirtualBranches;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Registry;

/// <summary>Transfers, cards, virtual branches, posts and the clock.</summary>
internal sealed partial class WholeOrganisation
{
    private const int MaxVirtuals = 4;
    private const int MaxLeapDays = 75;

    private CardService Cards => _hub.Services.GetRequiredService<CardService>();

    private OfficeService Offices => _hub.Services.GetRequiredService<OfficeService>();

    private async Task<string> BeginAsync()
    {
        var (id, actor, request, target) = (
            Town.NewId(),
            await _town.ActorAsync(Member()),
            _town.Request(),
            _random.Next(12) == 0 ? null : Node()
        );
        var ask = new BeginTransfer(
            request,
            id,
            target,
            target is null ? "外省支部" : "",
            TransferReason.Work,
            "",
            _random.Next(6) != 0
        );
        _cases.Add(id);
        await DoAsync("begin", () => _town.Transfers.Begin(actor, ask));
        return "begin";
    }

    private async Task<string> AdvanceAsync()
    {
        if (await YesAsync() is not { } yes)
        {
            return "nothing to advance";
        }

        var was = (await _town.Queries.Find(yes.Id))!.State;
        await DoAsync("advance", () => _town.Transfers.Do(yes.By, yes.Id, yes.Command));
        var now = (await _town.Queries.Find(yes.Id))!.State;
        if (was != now && now == TransferState.TargetBranchAccepted)
        {
            Count("accepted");
        }

        if (_random.Next(2) == 0)
        {
            await _town.TickAsync(yes.Id);
        }

        return $"advance {was} {now}";
    }

    /// <summary>The yes that a running case waits for, by who has it; null where none can be given.</summary>
    private async Task<(Actor By, string Id, TransferCommand Command)?> YesAsync()
    {
        if (await RunningAsync() is not { } held)
        {
            return null;
        }

        var (id, state) = (held.Id, held.State);
        if (state == TransferState.Draft)
        {
            return (await _town.ActorAsync(held.Member!), id, new SendTransfer(_town.Request()));
        }

        var desks = new[] { held.Desk, held.Above }.OfType<string>().ToArray();
        var officers = await Offices.Keepers(desks, _hub.Clock.GetUtcNow(), default);
        return officers.FirstOrDefault(o => o.Member != held.Member) is { } officer
            ? (
                await _town.ActorAsync(officer.Member),
                id,
                new AdvanceTransfer(_town.Request(), state, _random.Next(4) == 0 ? "介字001" : null, 60)
            )
            : null;
    }

    /// <summary>A case that has not ended, by chance; those that have, or never were, are forgotten.</summary>
    private async Task<Transfer?> RunningAsync()
    {
        while (_cases.Count > 0)
        {
            var id = _cases[_random.Next(_cases.Count)];
            if (
                await _town.Queries.Find(id) is { } held
                && !TransferPath.IsClosed(held.State)
                && held.Turn != TransferTurn.Nobody
            )
            {
                return held;
            }

            _cases.Remove(id);
        }

        return null;
    }

    private async Task<string> LeaveCaseAsync()
    {
        if (await RunningAsync() is not { } held)
        {
            return "nothing to leave";
        }

        if (held.Member is { } member && _random.Next(2) == 0)
        {
            var (actor, withdraw) = (await _town.ActorAsync(member), new WithdrawTransfer(_town.Request()));
            await DoAsync("withdraw", () => _town.Transfers.Do(actor, held.Id, withdraw));
            return "withdraw";
        }

        if (
            held.Desk is { } desk
            && (await Offices.Keepers([desk], _hub.Clock.GetUtcNow(), default)) is [var officer, ..]
        )
        {
            var (actor, back) = (
                await _town.ActorAsync(officer.Member),
                new ReturnTransfer(_town.Request(), "材料不全")
            );
            await DoAsync("return", () => _town.Transfers.Do(actor, held.Id, back));
        }

        return "return";
    }

    private async Task<string> UnitAsync()
    {
        var id = Town.NewId();
        var ask = new BeginUnit(_town.Request(), id, Node(), Node(), "整建制");
        _cases.Add(id);
        await DoAsync("unit", () => _town.Transfers.BeginUnit(_tree.Officer, ask));
        return "unit";
    }

    /// <summary>Days go by; then everything that is due is woken, as the clock does.</summary>
    private async Task<string> LeapAsync()
    {
        _hub.Clock.Advance(TimeSpan.FromDays(_random.Next(1, MaxLeapDays)));
        var now = _hub.Clock.GetUtcNow();
        foreach (var id in await _town.Queries.Due(now, 10_000))
        {
            await _town.Transfers.Tick(id);
            if ((await _town.Queries.Find(id))!.State == TransferState.Expired)
            {
                Count("expired");
            }
        }

        await Cards.Run(_hub.Grains, now, default);

        foreach (var id in await _hub.Services.GetRequiredService<VirtualQueries>().Due(now, 10_000, default))
        {
            await Virtual.Grain(id).Tick();
        }

        return "leap";
    }

    private async Task<string> CardAsync()
    {
        if (_cards.Count == 0 || _random.Next(2) == 0)
        {
            var (id, until) = (
                Town.NewId("c-"),
                new HubCalendar().DateOf(_hub.Clock.GetUtcNow()).AddDays(_random.Next(1, 150))
            );
            var (caller, ask) = (
                await _town.ActorAsync(Member()),
                new RequestCard(_town.Request(), id, Node(), until, "")
            );
            _cards.Add(id);
            await DoAsync("card asked", () => Cards.Request(caller, ask));
            return "card asked";
        }

        var chosen = _cards[_random.Next(_cards.Count)];
        if (await Cards.Find(chosen) is not { State: CardState.Requested or CardState.Running } card)
        {
            _cards.Remove(chosen);
            return "card over";
        }

        var officers = await Offices.Keepers([card.Home], _hub.Clock.GetUtcNow(), default);
        var (request, officer) = (_town.Request(), officers.FirstOrDefault(o => o.Member != card.Member));
        var gives = card.State == CardState.Requested && officer is not null;
        var actor = await _town.ActorAsync(gives ? officer!.Member : card.Member);
        var what = gives ? "card given" : "card ended";
        await DoAsync(what, () =>
            gives ? Cards.Give(actor, chosen, new(request)) : Cards.End(actor, chosen, new(request, ""))
        );
        return what;
    }

    private async Task<string> VirtualAsync()
    {
        var member = Member();
        if (_virtuals.Count < MaxVirtuals)
        {
            var founding = VirtualWorld.NewId();
            var (founder, found) = (await _town.ActorAsync(member), VirtualWorld.Founding(open: _random.Next(3) != 0));
            if (await DoAsync("virtual", async () => (await Virtual.Grain(founding).Submit(founder, found)).Refusal))
            {
                _virtuals.Add(founding);
            }

            return "virtual";
        }

        var id = _virtuals[_random.Next(_virtuals.Count)];
        var row = await Virtual.RowAsync(id);
        if (!row.IsRunning)
        {
            _virtuals.Remove(id);
            return "virtual over";
        }

        var (actor, request) = (await _town.ActorAsync(member), VirtualWorld.Request());
        if (
            row.Secretary is { } secretary
            && _random.Next(3) == 0
            && await _hub.Database.FirstAsync<string>(
                "select member from join_request where node = @Id order by at",
                new { Id = id },
                default
            )
                is { } waits
        )
        {
            var leader = await _town.ActorAsync(secretary);
            var answer = new AnswerRequest(request, waits, true);
            await DoAsync("joined", async () => (await Virtual.Grain(id).Submit(leader, answer)).Refusal);
            return "answer";
        }

        VirtualCommand command = _random.Next(3) == 0 ? new LeaveVirtual(request) : new JoinVirtual(request, 1);
        await DoAsync(command is LeaveVirtual ? "left" : "joined", async () =>
            (await Virtual.Grain(id).Submit(actor, command)).Refusal
        );
        return command.GetType().Name;
    }

    private async Task<string> PostAsync()
    {
        var member = await _town.ActorAsync(Member());
        await AppointAsync(member.Member, member.Node);
        return "post";
    }

    private Task<bool> AppointAsync(string member, string node)
    {
        var appoint = new Appoint(_town.Request(), member, Role.Secretary, 3, "届中调整");
        return DoAsync("post", () =>
            _hub.Services.GetRequiredService<OfficeService>().Appoint(_tree.Officer, node, appoint)
        );
    }
}
