using System.Net.Http.Json;
using System.Text.Json;
using Demo.Simulate;
using Microsoft.AspNetCore.Builder;
using Modules.Dues;
using Platform.Core;
using Platform.Http;
using Platform.Storage;

namespace Bench.Dues;

/// <summary>
/// A hub process whose members each owe 50.00 for this month, and the simulator through which they pay.
/// </summary>
internal sealed class PayingCrowd(BenchHub hub, HubDatabase database, PaymentsPlayed bank, WebApplication providers)
    : IAsyncDisposable
{
    public const long Fen = 5_000;

    private readonly HttpClient _http = new(new SocketsHttpHandler { UseCookies = false, UseProxy = false })
    {
        BaseAddress = new Uri(hub.Url),
    };
    private readonly DateOnly _month = new HubCalendar().DateOf(TestDate.Now).FirstOfMonth();

    public BenchHub Hub => hub;

    public HubDatabase Database => database;

    public PaymentsPlayed Bank => bank;

    public static async Task<PayingCrowd> StartAsync(int members, string? dll, CancellationToken cancellation)
    {
        var simulator = new Simulator(TestDate.Clock);
        var providers = await Simulator.StartAsync(simulator, 0, cancellation);
        var hub = await BenchHub.StartAsync(members, dll, $"Payments__Simulator={providers.Urls.First()}");
        var crowd = new PayingCrowd(
            hub,
            await HubDatabase.OpenAsync(new StorageOptions { Data = hub.Folder }, cancellation),
            simulator.Payments,
            providers
        );
        await crowd.Database.Execute(
            $"""
            update node set kind = 'Committee';
            update office set role = 'Finance';
            insert into dues_base (member, since, kind, fen, currency, entered_by, at) select id, {crowd._month},
                'Monthly', 500000, 'CNY', '', 0 from member
            """,
            cancellation
        );
        await crowd.PostAsync(
            0,
            $"/api/books/{Provision.Node}",
            new { requestId = "open", firstMonth = crowd._month },
            cancellation
        );
        return crowd;
    }

    /// <summary>Null if nothing is left to pay.</summary>
    public async Task<string?> OrderAsync(int member, int channel, CancellationToken cancellation)
    {
        var requested = new PayDues((PayChannel)(channel % 3), _month, Fen);
        var answer = await PostAsync(member, "/api/me/dues/orders", requested, cancellation);
        if (JsonSerializer.Deserialize<Checkout>(answer, ApiJson.Options) is not { Url: { } url } checkout)
        {
            return null;
        }

        await (requested.Channel == PayChannel.Alipay ? PaymentsPlayed.Open(url) : Task.CompletedTask);
        return checkout.Id;
    }

    /// <summary>
    /// Tries again while the hub or the provider is away, as a person would. Member 0 is the finance officer.
    /// </summary>
    public async Task<string> PostAsync(int member, string path, object body, CancellationToken cancellation)
    {
        for (; ; await Task.Delay(200, cancellation))
        {
            try
            {
                using var request = new HttpRequestMessage(HttpMethod.Post, path)
                {
                    Content = JsonContent.Create(body, options: ApiJson.Options),
                    Headers = { { "Cookie", $"hub-session={hub.Tokens[member]}" }, { "X-Hub-Client", "1" } },
                };
                using var answer = await _http.SendAsync(request, cancellation);
                if ((int)answer.StatusCode != 503)
                {
                    var text = await answer.Content.ReadAsStringAsync(cancellation);
                    return (int)answer.StatusCode is < 300 or 409
                        ? text
                        : throw new InvalidOperationException($"{path}: {answer.StatusCode} {text}");
                }
            }
            catch (Exception fault) when (fault is HttpRequestException or System.Net.Sockets.SocketException)
            {
                // The hub was killed.
            }
        }
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await providers.StopAsync();
        await providers.DisposeAsync();
        await database.DisposeAsync();
        await hub.DisposeAsync();
    }
}
