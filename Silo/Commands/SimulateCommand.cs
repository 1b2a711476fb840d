using System.CommandLine;
using Demo.Simulate;
using Platform.Storage;

namespace Silo.Commands;

/// <summary>
/// <c>simulate</c>: plays the providers that carry messages and take payments, so that a hub can be tried without an
/// account anywhere.
/// </summary>
internal static class SimulateCommand
{
    /// <summary>It takes no settings: <c>Port</c> is the hub's.</summary>
    public const string Name = "simulate";

    private const int DefaultPort = 5090;

    /// <summary>The providers take any name and any key.</summary>
    private const string Any = "demo";
    private const string Staff = """{"wang":{"staffNumber":"A1","name":"王芳","phone":"13800000001"}}""";

    public static Command Create()
    {
        var port = RunCommand.Port(
            "--port",
            DefaultPort,
            "port of the providers and of the page with everybody's phone; 0 takes a free one",
            min: 0
        );
        var command = new Command(Name, "play the providers that carry messages and take payments") { port };
        command.SetAction(
            async (parsed, cancellation) =>
            {
                var simulator = new Simulator(ProcessClock.Current);
                await using var app = await Simulator.StartAsync(simulator, parsed.GetValue(port), cancellation);
                var url = app.Urls.First();
                await Console.Out.WriteLineAsync(
                    $"""
                    phones at {url}

                      a hub sends there with these settings:
                      HUB__WeCom__Base={url} HUB__WeCom__Corp=demo HUB__WeCom__Agent=1 HUB__WeCom__Secret={Any} ./hub run --demo

                      and takes simulated payments, whose faults are set at {url}/pay, with:
                        HUB__Payments__Simulator={url}
                      more channels, in the order in which they are tried:
                      HUB__DingTalk__Base={url} HUB__DingTalk__Key=demo HUB__DingTalk__Agent=1 HUB__DingTalk__Secret={Any}
                      HUB__Feishu__Base={url} HUB__Feishu__App=demo HUB__Feishu__Tenant=demo HUB__Feishu__Secret={Any}
                      HUB__Mail__Host=127.0.0.1 HUB__Mail__Port={simulator.Mail.Port} HUB__Mail__Tls=false HUB__Mail__From=hub@example.cn
                      HUB__Sms__Gateway={url}{SmsPlayed.Path} HUB__Sms__Secret={SmsPlayed.Secret}

                      or SMS through 阿里云 or 腾讯云, both with HUB__Sms__KeyId={Any} HUB__Sms__Secret={Any} HUB__Sms__Sign={FakeAliyunSms.Sign}:
                      HUB__Sms__Provider=Aliyun HUB__Sms__Gateway={url}{FakeAliyunSms.Path} HUB__Sms__Summons={FakeAliyunSms.Summons} HUB__Sms__Code={FakeAliyunSms.Code}
                      HUB__Sms__Provider=Tencent HUB__Sms__Gateway={url}{FakeTencentSms.Path} HUB__Sms__App={FakeTencentSms.App} HUB__Sms__Summons={FakeTencentSms.Summons} HUB__Sms__Code={FakeTencentSms.Code}

                      the messengers take any secret but "{Simulator.WrongSecret}"

                      the company's sign-in:
                      HUB__Oidc__Issuer={url}{OidcPlayed.Path} HUB__Oidc__Inside=true HUB__Oidc__Client={OidcPlayed.Client} HUB__Oidc__Secret={OidcPlayed.Secret}

                      its directory, which is filled by posting {Staff} to {url}/staff:
                      HUB__Directory__Url={simulator.Directory.Url} HUB__Directory__Tls=false HUB__Directory__Base={DirectoryPlayed.Base} HUB__Directory__User={DirectoryPlayed.User} HUB__Directory__Password={DirectoryPlayed.Password}

                      other platforms for study items:
                      HUB__Platforms__Gateway={url}{PlatformsPlayed.Path} HUB__Platforms__Secret={PlatformsPlayed.Secret}

                    """
                );
                await app.WaitForShutdownAsync(cancellation);
                return ExitCode.Done;
            }
        );
        return command;
    }
}
