using Demo.Simulate;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Modules;
using Platform.Core;

namespace Web.Tests.Support;

/// <summary>The simulator, and Hub's clients of it without a hub or a database around them.</summary>
internal sealed class SimulatedProviders : IAsyncDisposable
{
    private readonly List<ServiceProvider> _hubs = [];
    private WebApplication? _app;

    public SimulatedProviders() => Simulator = new Simulator(Clock);

    public ShiftedClock Clock { get; } = new();

    public Simulator Simulator { get; }

    public LogCapture Logs { get; } = new();

    public string Url => _app!.Urls.First();

    /// <summary>Settings for all three messengers.</summary>
    public string[] Messengers =>
        [
            $"WeCom:Base={Url}",
            "WeCom:Corp=demo",
            "WeCom:Agent=1",
            $"WeCom:Secret={"a-secret"}",
            $"DingTalk:Base={Url}",
            "DingTalk:Key=demo",
            "DingTalk:Agent=1",
            $"DingTalk:Secret={"a-secret"}",
            $"Feishu:Base={Url}",
            "Feishu:App=demo",
            "Feishu:Tenant=demo",
            $"Feishu:Secret={"a-secret"}",
        ];

    public async Task StartAsync() => _app = await Simulator.StartAsync(Simulator, 0, default);

    /// <summary>Settings for SMS through <c>Aliyun</c> or <c>Tencent</c>.</summary>
    public static string[] Sms(string provider, string url) =>
        [
            $"Sms:Provider={provider}",
            "Sms:KeyId=demo",
            $"Sms:Secret={"demo"}",
            $"Sms:Sign={FakeAliyunSms.Sign}",
            .. provider == "Aliyun"
                ? (string[])
                    [
                        $"Sms:Gateway={url}{FakeAliyunSms.Path}",
                        $"Sms:Summons={FakeAliyunSms.Summons}",
                        $"Sms:Code={FakeAliyunSms.Code}",
                    ]
                :
                [
                    $"Sms:Gateway={url}{FakeTencentSms.Path}",
                    $"Sms:App={FakeTencentSms.App}",
                    $"Sms:Summons={FakeTencentSms.Summons}",
                    $"Sms:Code={FakeTencentSms.Code}",
                ],
        ];

    /// <summary>Of two values for one key, the later counts.</summary>
    public static IConfiguration Configuration(IEnumerable<string> settings)
    {
        var configuration = new ConfigurationBuilder().AddInMemoryCollection().Build();
        foreach (var pair in settings.Select(static setting => setting.Split('=', 2)))
        {
            configuration[pair[0]] = pair[1];
        }

        return configuration;
    }

    /// <summary>A new client, as another process would have it.</summary>
    /// <param name="settings">Such as <c>Mail:Port=25</c>.</param>
    public T Client<T>(params string[] settings)
        where T : notnull
    {
        var services = new ServiceCollection()
            .AddLogging(logging => logging.SetMinimumLevel(LogLevel.Warning).AddProvider(Logs))
            .AddSingleton<TimeProvider>(Clock)
            .AddSingleton(Configuration([.. Messengers, .. settings]))
            .AddHubGrains();
        services.RemoveAll<RestoreHold>();
        _hubs.Add(services.BuildServiceProvider());
        return _hubs[^1].GetRequiredService<T>();
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var hub in _hubs)
        {
            await hub.DisposeAsync();
        }

        await _app!.DisposeAsync();
    }
}
