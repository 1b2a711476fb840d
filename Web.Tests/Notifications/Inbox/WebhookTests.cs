using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Platform.Core;
using Platform.Notifications;
using Platform.Storage;
using StandardWebhooks;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>Programs outside that are told what happens.</summary>
public sealed class WebhookTests(HubServer hub) : IClassFixture<HubServer>, IAsyncLifetime
{
    private readonly ConcurrentQueue<(string Id, string At, string Signature, string Body)> _calls = new();
    private readonly TaskCompletionSource _hungUp = new();
    private WebApplication _program = null!;
    private int _answer = StatusCodes.Status204NoContent;

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    public async Task InitializeAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(static kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        _program = builder.Build();
        _program.MapPost("/hub", async (HttpRequest request) =>
        {
            using var reader = new StreamReader(request.Body);
            _calls.Enqueue((Of("id"), Of("timestamp"), Of("signature"), await reader.ReadToEndAsync()));
            return Results.StatusCode(_answer);

            string Of(string part) => request.Headers[$"webhook-{part}"].ToString();
        });
        _program.MapPost("/endless", async (HttpContext context) =>
        {
            context.Response.StatusCode = StatusCodes.Status500InternalServerError;
            try
            {
                while (true)
                {
                    await context.Response.Body.WriteAsync(new byte[64 << 10], context.RequestAborted);
                }
            }
            catch (OperationCanceledException)
            {
                _hungUp.SetResult();
            }
        });
        await _program.StartAsync();
        hub.Services.GetRequiredService<IOptions<OutsideOptions>>().Value.Trusted = "127.0.0.1";
    }

    public async Task DisposeAsync() => await _program.DisposeAsync();

    [Fact]
    public async Task A_program_is_told_of_gatherings_minutes_and_members_by_signed_calls_that_hold_ids_only()
    {
        using var operators = await hub.OperatorAsync();
        var (id, secret) = await AddAsync(operators);

        var gathering = await hub.OpenAsync("换届选举");
        var officer = await hub.ActorAsync(Tenant.Officer);
        await hub.SubmitAsync(gathering, new Close(officer));
        Assert.Null(
            (await hub.GrainFactory.GetGrain<IGatheringGrain>(gathering).SignMinutes(officer, 1, "", null)).Refusal
        );
        await hub.Services.GetRequiredService<Webhooks>().Round();

        Assert.Equal(
            ["gathering.closed", "gathering.opened", "minutes.signed"],
            _calls.Select(static call => Parse(call.Body).GetProperty("type").GetString()).Order()
        );
        Assert.All(_calls, call =>
        {
            var at = DateTimeOffset.FromUnixTimeSeconds(long.Parse(call.At, CultureInfo.InvariantCulture));
            Assert.Equal(new StandardWebhook(secret).Sign(call.Id, at, call.Body), call.Signature);
            Assert.Equal($$"""{"id":"{{gathering}}"}""", Parse(call.Body).GetProperty("data").GetRawText());
        });
        Assert.Equal(0, await Database.First<long>($"select count(*) from webhook_call"));
        Assert.DoesNotContain(secret, (await operators.GetAsync("/api/admin/webhooks")).Text, StringComparison.Ordinal);
        (await operators.DeleteAsync($"/api/admin/webhooks/{id}")).Expect(HttpStatusCode.NoContent);
        await hub.OpenAsync();
        Assert.Equal(0, await Database.First<long>($"select count(*) from webhook_call"));
    }

    [Fact]
    public async Task A_failed_call_is_made_again_seven_times_then_the_webhook_is_paused_and_operators_are_told()
    {
        using var operators = await hub.OperatorAsync();
        var (id, _) = await AddAsync(operators);
        await Database.Execute($"delete from inbox");
        _answer = StatusCodes.Status500InternalServerError;
        await hub.OpenAsync();
        var webhooks = hub.Services.GetRequiredService<Webhooks>();
        await webhooks.Round();
        Assert.Equal("500", (await webhooks.Read(default)).Single(it => it.Id == id).Why);
        string[] pauses = ["00:00:05", "00:05:00", "00:30:00", "02:00:00", "05:00:00", "10:00:00", "1.00:00:00"];
        foreach (
            var (pause, nth) in pauses.Select(
                static (text, nth) => (TimeSpan.Parse(text, CultureInfo.InvariantCulture), nth)
            )
        )
        {
            hub.Clock.Advance(pause - TimeSpan.FromSeconds(2));
            await webhooks.Round();
            Assert.Equal(nth + 1, _calls.Count);
            hub.Clock.Advance(TimeSpan.FromSeconds(2));
            await webhooks.Round();
            Assert.Equal(nth + 2, _calls.Count);
        }

        Assert.Single(_calls.Select(static call => call.Id).Distinct());
        Assert.Equal(
            [Tenant.OfficerAbove.Id],
            await Database.Query<string>($"select member from inbox where place = 'operate'")
        );
        // Two days have passed, and the session with them.
        operators.Operator = await hub.Services.OperatorSessionAsync();
        Assert.Contains(
            $"webhook/{id}",
            (await operators.GetAsync("/api/admin/overview")).Text,
            StringComparison.Ordinal
        );
        Assert.Contains("pausedAt", (await operators.GetAsync("/api/admin/webhooks")).Text, StringComparison.Ordinal);

        _answer = StatusCodes.Status204NoContent;
        (await operators.PostAsync($"/api/admin/webhooks/{id}/resume")).Expect(HttpStatusCode.NoContent);
        await webhooks.Round();
        Assert.Equal(9, _calls.Count);
        (await operators.DeleteAsync($"/api/admin/webhooks/{id}")).Expect(HttpStatusCode.NoContent);
    }

    [Fact]
    public async Task What_happens_while_a_webhook_is_paused_is_told_once_it_is_resumed()
    {
        using var operators = await hub.OperatorAsync();
        var ((id, _), webhooks) = (await AddAsync(operators), hub.Services.GetRequiredService<Webhooks>());
        await Database.Execute(Webhooks.PauseAll(hub.Clock.Now()));
        var gathering = await hub.OpenAsync();
        await webhooks.Round();
        Assert.Empty(_calls);

        (await operators.PostAsync($"/api/admin/webhooks/{id}/resume")).Expect(HttpStatusCode.NoContent);
        await webhooks.Round();

        Assert.Equal(gathering, Parse(Assert.Single(_calls).Body).GetProperty("data").GetProperty("id").GetString());
        (await operators.DeleteAsync($"/api/admin/webhooks/{id}")).Expect(HttpStatusCode.NoContent);
    }

    [Fact]
    public async Task Past_the_limit_the_oldest_calls_give_way_to_one_event_that_names_the_gap()
    {
        using var operators = await hub.OperatorAsync();
        var ((id, _), webhooks) = (await AddAsync(operators), hub.Services.GetRequiredService<Webhooks>());
        await Database.Execute(Webhooks.PauseAll(hub.Clock.Now()));
        foreach (
            var (first, last) in new[]
            {
                (1, Webhooks.MaxWaiting + 3),
                (Webhooks.MaxWaiting + 4, Webhooks.MaxWaiting + 5),
            }
        )
        {
            await Database.Execute(
                $"""
                insert into webhook_call (id, webhook, kind, subject, at, tries, next_at)
                with recursive many (nth) as (select cast({first} as bigint) union all select nth + 1 from many where nth < {last})
                select 'c' || nth, {id}, 'membership.changed', 'm-1', nth * 1000, 0, 0 from many
                """
            );
            await webhooks.Round();
        }

        Assert.Equal(Webhooks.MaxWaiting + 1, (await webhooks.Read(default)).Single(it => it.Id == id).Waiting);
        (await operators.PostAsync($"/api/admin/webhooks/{id}/resume")).Expect(HttpStatusCode.NoContent);
        await webhooks.Round();

        var gap = Assert
            .Single(_calls.Select(static call => Parse(call.Body)), static it =>
                $"{it.GetProperty("type")}" == "events.missed"
            )
            .GetProperty("data");
        Assert.Equal(
            (1, 5),
            (
                gap.GetProperty("from").GetDateTimeOffset().ToUnixTimeSeconds(),
                gap.GetProperty("until").GetDateTimeOffset().ToUnixTimeSeconds()
            )
        );
        (await operators.DeleteAsync($"/api/admin/webhooks/{id}")).Expect(HttpStatusCode.NoContent);
    }

    [Fact]
    public async Task Of_an_answer_without_end_only_the_status_is_read()
    {
        using var operators = await hub.OperatorAsync();
        var made = (
            await operators.PostAsync("/api/admin/webhooks", $$"""{"url":"{{_program.Urls.First()}}/endless"}""")
        )
            .Expect(HttpStatusCode.Created)
            .Json;
        await hub.OpenAsync();

        await hub.Services.GetRequiredService<Webhooks>().Round();

        await _hungUp.Task;
        Assert.Equal(1, await Database.First<long>($"select count(*) from webhook_call where tries = 1"));
        (await operators.DeleteAsync($"/api/admin/webhooks/{made.GetProperty("id").GetString()}")).Expect(
            HttpStatusCode.NoContent
        );
    }

    [Theory]
    [InlineData("http://example.cn/hub")]
    [InlineData("https://192.168.1.1/hub")]
    [InlineData("https://localhost/hub")]
    public async Task A_webhook_lies_outside_and_behind_https(string url)
    {
        using var operators = await hub.OperatorAsync();
        (await operators.PostAsync("/api/admin/webhooks", $$"""{"url":"{{url}}"}""")).Expect(HttpStatusCode.BadRequest);
    }

    private static JsonElement Parse(string body) => JsonDocument.Parse(body).RootElement;

    private async Task<(string Id, string Secret)> AddAsync(HubCaller operators)
    {
        var made = (await operators.PostAsync("/api/admin/webhooks", $$"""{"url":"{{_program.Urls.First()}}/hub"}"""))
            .Expect(HttpStatusCode.Created)
            .Json;
        return (made.GetProperty("id").GetString()!, made.GetProperty("secret").GetString()!);
    }
}
