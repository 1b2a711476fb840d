using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Demo.Simulate;
using Microsoft.Extensions.Options;
using Modules.Dues;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Support;
using static Testing.DuesFixture;

namespace Web.Tests.Dues;

/// <summary>Each test gets new books and a member who owes 50.00, and must leave the ledger in balance.</summary>
public abstract class PayingSuite(PayingHub paying) : IAsyncLifetime
{
    private protected PayingHub Paying => paying;

    private protected DuesFixture Scene { get; } = new(paying.Hub.Services, paying.Hub.Clock);

    private protected Actor Member { get; private set; } = null!;

    private protected PaymentsPlayed Bank => paying.Bank;

    private protected DuesUnit Books => Scene.Committee;

    public async Task InitializeAsync()
    {
        Bank.SetFaults([]);
        await Scene.SetAsync();
        Member = await Scene.MemberAsync();
    }

    public async Task DisposeAsync() => Assert.Empty(await LedgerCheck.FaultsAsync(Scene.Database));

    private protected Task<DuesView> OwnAsync() => Scene.Dues.Own(Member);

    private protected Task SendRefundsAsync() => Task.WhenAll(Merchants.Channels.Select(Scene.Get<Refunds>().SendDue));

    private protected async Task<Payer> MemberOnAsync(string? device) => new(paying, await SignInAsync(Member), device);

    private protected async Task<Payer> RelativeOnAsync(string device) =>
        new(
            paying,
            paying.Hub.Anonymous(),
            device,
            (await Scene.Dues.MakeLink(Member, new(June))).Item2!.Token,
            "relative"
        );

    /// <summary>Gives the books a merchant of their own: the simulator's, with the settings changed.</summary>
    private protected async Task<Merchant> SetMerchantAsync(PayChannel channel, Action<JsonObject>? change = null)
    {
        using var http = new HttpClient { BaseAddress = paying.Providers };
        var settings = (await http.GetFromJsonAsync<JsonObject>($"/pay/merchants/{Books.Id}"))!;
        change?.Invoke(settings);
        var merchant = settings.Deserialize<Merchant>(JsonSerializerOptions.Web)!;
        (merchant.Books, merchant.Channel) = (Books.Id, channel);
        Scene.Get<IOptions<PaymentOptions>>().Value.Merchants.Add(merchant);
        return merchant;
    }

    /// <summary>What operators read about these books.</summary>
    private protected async Task<List<NotedProviderError>> ErrorsAsync() =>
        [
            .. (await Scene.Get<ProviderErrors>().Read(default)).Where(error =>
                error.Use.Contains(Books.Id, StringComparison.Ordinal)
            ),
        ];

    private protected async Task<HubCaller> SignInAsync(Actor person)
    {
        var caller = paying.Hub.Anonymous();
        caller.Token = SessionToken.Create();
        var session = new NewSession(SessionToken.IdOf(caller.Token), "test", Bank.Now, Bank.Now.AddDays(1));
        await Scene.Get<AccountService>().Open(person.Member, session, "none", "none", default);
        return caller;
    }
}
