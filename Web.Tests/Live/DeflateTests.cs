using System.Net.WebSockets;
using System.Text;
using Microsoft.AspNetCore.Http;
using Platform.Sockets;
using Web.Tests.Support;

namespace Web.Tests.Live;

public sealed class DeflateTests(HubServer server) : IClassFixture<HubServer>
{
    private const string Agreed = "permessage-deflate; client_no_context_takeover";

    [Theory]
    [InlineData("permessage-deflate; client_max_window_bits", "AppleWebKit/537.36 Chrome/86.0 Safari/537.36", Agreed)]
    [InlineData("permessage-deflate", "Gecko/20100101 Firefox/128.0", Agreed)]
    [InlineData("permessage-deflate", "iPhone OS 15_1 AppleWebKit/605.1.15 MicroMessenger/8.0", "")]
    [InlineData("permessage-deflate; server_no_context_takeover", "", "")]
    [InlineData("permessage-deflate; server_max_window_bits=10", "", "")]
    [InlineData("", "", "")]
    public void Only_an_offer_that_shared_frames_fit_is_accepted(string offer, string browser, string answer)
    {
        var context = new DefaultHttpContext
        {
            Request = { Headers = { SecWebSocketExtensions = offer, UserAgent = browser } },
        };

        Assert.Equal(answer == Agreed, PerMessageDeflate.Negotiate(context));
        Assert.Equal(answer, $"{context.Response.Headers.SecWebSocketExtensions}");
    }

    [Fact]
    public async Task Clients_with_different_histories_each_inflate_exactly_what_they_were_sent()
    {
        var random = new Random(41);
        var clients = Enumerable
            .Range(0, 60)
            .Select(static _ => new MemoryStream())
            .Select(static wire =>
                (Wire: wire, Frames: new OutboundFrames(wire) { Deflates = true }, Sent: new List<byte[]>())
            )
            .ToList();
        for (var i = 0; i < 100; i++)
        {
            var shared = new ReadyMessage(Words());
            foreach (var (_, frames, sent) in clients)
            {
                switch (random.Next(12))
                {
                    case 0:
                        sent.Add(Words());
                        await frames.WriteAsync(sent[^1]);
                        break;
                    case < 4:
                        sent.Add(shared.Payload.ToArray());
                        await frames.SendAsync(shared);
                        break;
                }
            }
        }

        foreach (var (wire, _, sent) in clients)
        {
            wire.Position = 0;
            var socket = WebSocket.CreateFromStream(
                wire,
                new WebSocketCreationOptions { DangerousDeflateOptions = new() }
            );
            foreach (var message in sent)
            {
                Assert.Equal(message, await ReceiveAsync(socket));
            }
        }

        Assert.True(
            clients.Sum(static it => it.Wire.Length)
                < clients.Sum(static it => it.Sent.Sum(static sent => sent.Length)) / 3
        );

        byte[] Words() =>
            Encoding.UTF8.GetBytes(
                string.Concat(random.GetItems<string>(["同志们", "学习", "体会", "{}"], 1 << random.Next(14)))
            );
    }

    [Fact]
    public void Clients_with_the_same_history_share_one_frame_which_is_shorter_for_it()
    {
        var text = Encoding.UTF8.GetBytes(string.Join(',', Enumerable.Range(0, 2_500)));
        var (first, second) = (new ReadyMessage(text), new ReadyMessage(text));

        Assert.Same(second.Deflated(first.Payload), second.Deflated(first.Payload));
        Assert.True(second.Deflated(first.Payload)!.Length < second.Deflated(default)!.Length / 10);
        Assert.Null(ReadyMessage.FromBytes(text).Deflated(default));
    }

    [Fact]
    public async Task A_client_that_compresses_can_post_and_is_cut_off_if_it_inflates_past_the_limit()
    {
        var gathering = await server.OpenAsync();
        using var caller = await server.SignInAsync(Tenant.Member);
        using var client = new LeanClient(new Tally()) { Deflates = true };
        await client.ConnectAsync(server.Origin, caller.Token, default);
        await client.JoinAsync(gathering);
        Assert.True((await client.PostAsync(gathering, "c-1", "到")).Ok);

        await Assert.ThrowsAsync<IOException>(() => client.PostAsync(gathering, "c-2", new string('a', 1_000_000)));
    }

    private static async Task<byte[]> ReceiveAsync(WebSocket socket)
    {
        var (buffer, filled) = (new byte[80_000], 0);
        ValueWebSocketReceiveResult part;
        do
        {
            part = await socket.ReceiveAsync(buffer.AsMemory(filled), default);
            filled += part.Count;
        } while (!part.EndOfMessage);
        return buffer[..filled];
    }
}
