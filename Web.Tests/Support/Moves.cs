using System.Buffers.Text;
using System.Security.Cryptography;
using Microsoft.Extensions.DependencyInjection;
using Modules.Registry;
using Platform.Core;

namespace Web.Tests.Support;

/// <summary>Transfers and cards of the tenant's member, from its branch to the other one.</summary>
public static class Moves
{
    public static string NewId(string prefix = "t-") =>
        prefix + Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(16));

    public static string Request() => NewId("r-");

    public static string Body(string id, string target = Tenant.Elsewhere) =>
        $$"""{"requestId":"{{Request()}}","id":"{{id}}","target":"{{target}}","reason":"work"}""";

    /// <summary>A new case of the person, past one that runs.</summary>
    public static async Task<string> MoveAsync(this HubServer hub, Person? by = null, string target = Tenant.Elsewhere)
    {
        var actor = await hub.ActorAsync(by ?? Tenant.Member);
        var transfers = hub.Services.GetRequiredService<TransferService>();
        if (await hub.Services.GetRequiredService<TransferQueries>().RunningOf(actor.Member) is { } running)
        {
            Assert.Null(await transfers.Do(actor, running, new WithdrawTransfer(Request())));
        }

        var id = NewId();
        Assert.Null(await transfers.Begin(actor, new(Request(), id, target, "", TransferReason.Work, "", true)));
        return id;
    }

    /// <summary>A new request of the member for a card at the other branch, past one that is there.</summary>
    public static async Task<string> AskCardAsync(this HubServer hub)
    {
        var actor = await hub.ActorAsync(Tenant.Member);
        var cards = hub.Services.GetRequiredService<CardService>();
        foreach (
            var card in (await cards.OfMember(actor.Member)).Where(static card =>
                card.State is CardState.Requested or CardState.Running
            )
        )
        {
            await cards.End(actor, card.Id, new(Request(), ""));
        }

        var id = NewId("c-");
        var until = new HubCalendar().DateOf(hub.Clock.GetUtcNow()).AddMonths(1);
        Assert.Null(await cards.Request(actor, new(Request(), id, Tenant.Elsewhere, until, "")));
        return id;
    }
}
