using System.Formats.Asn1;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace Demo.Simulate;

/// <summary>
/// The company's directory over LDAP (RFC 4511): it takes a bind and searches, and lists all staff whatever the filter. Like Active
/// Directory it gives at most 1,000 entries an answer. With the fault <c>Stops</c> it ends after 500 in all, as OpenLDAP does by default.
/// </summary>
internal sealed class DirectoryPlayed
{
    public const string User = "cn=hub,dc=example,dc=cn";
    public const string Password = "demo";
    public const string Base = "dc=example,dc=cn";
    private const string Paged = "1.2.840.113556.1.4.319";
    private const int MaxPage = 1_000;
    private const int MaxTotal = 500;
    private static readonly Asn1Tag Controls = new(TagClass.ContextSpecific, 0, isConstructed: true);

    private readonly Simulator _company;

    private DirectoryPlayed(Simulator company, int port) =>
        (_company, Url) = (company, new Uri($"ldap://127.0.0.1:{port}"));

    private enum Operation
    {
        Bind = 0,
        Bound = 1,
        Search = 3,
        Entry = 4,
        Done = 5,
    }

    private enum Result
    {
        Success = 0,
        SizeLimitExceeded = 4,
        InvalidCredentials = 49,
        InsufficientAccess = 50,
    }

    public Uri Url { get; }

    public static DirectoryPlayed Start(Simulator company, CancellationToken stopping)
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        var directory = new DirectoryPlayed(company, ((IPEndPoint)listener.LocalEndpoint).Port);
        Listen().Ignore();
        return directory;

        async Task Listen()
        {
            using var _ = listener;
            while (true)
            {
                directory.Serve(await listener.AcceptTcpClientAsync(stopping), stopping).Ignore();
            }
        }
    }

    /// <summary>Ends with the connection, and at anything but a bind or a search.</summary>
    private async Task Serve(TcpClient client, CancellationToken stopping)
    {
        using var _ = client;
        var (stream, isBound) = (client.GetStream(), false);
        KeyValuePair<string, Employee>[] staff =
        [
            .. _company.Staff.Where(it =>
                it.Value.StaffNumber is not null && _company.Faults.Gone?.Contains(it.Key) != true
            ),
        ];
        while (true)
        {
            var message = new AsnReader(await Receive(stream, stopping), AsnEncodingRules.BER);
            var (id, kind) = ((int)message.ReadInteger(), message.PeekTag());
            using var answer = new MemoryStream();
            switch ((Operation)kind.TagValue)
            {
                case Operation.Bind:
                    var bind = message.ReadSequence(kind);
                    bind.ReadInteger();
                    isBound =
                        Text(bind.ReadOctetString()) == User
                        && Text(bind.ReadOctetString(new Asn1Tag(TagClass.ContextSpecific, 0))) == Password;
                    Finish(
                        answer,
                        id,
                        Operation.Bound,
                        isBound ? Result.Success : Result.InvalidCredentials,
                        next: null
                    );
                    break;
                case Operation.Search when isBound:
                    message.ReadEncodedValue();
                    Search(answer, id, staff, PageOf(message));
                    break;
                case Operation.Search:
                    Finish(answer, id, Operation.Done, Result.InsufficientAccess, next: null);
                    break;
                default:
                    return;
            }

            await stream.WriteAsync(answer.GetBuffer().AsMemory(0, (int)answer.Length), stopping);
        }
    }

    private void Search(Stream answer, int id, KeyValuePair<string, Employee>[] staff, (int Size, int From)? page)
    {
        var (from, max) = (
            page?.From ?? 0,
            _company.Faults.Stops ? MaxTotal
            : page is null ? MaxPage
            : int.MaxValue
        );
        var until = Math.Min(Math.Min(staff.Length, max), from + Math.Min(page?.Size ?? MaxPage, MaxPage));
        foreach (var (user, employee) in staff[from..until])
        {
            Write(answer, id, Operation.Entry, entry =>
            {
                entry.WriteOctetString(Bytes($"uid={user},{Base}"));
                using var all = entry.PushSequence();
                foreach (
                    var (name, value) in new[]
                    {
                        ("uid", user),
                        ("employeeNumber", employee.StaffNumber),
                        ("displayName", employee.Name),
                        ("mobile", employee.Phone),
                        ("mail", employee.Mail),
                        ("userAccountControl", employee.IsDisabled ? "514" : "512"),
                    }.Where(static it => it.Item2 is { Length: > 0 })
                )
                {
                    using var attribute = entry.PushSequence();
                    entry.WriteOctetString(Bytes(name));
                    using var values = entry.PushSetOf();
                    entry.WriteOctetString(Bytes(value!));
                }
            });
        }

        var isCut = until == max && until < staff.Length;
        Finish(
            answer,
            id,
            Operation.Done,
            isCut ? Result.SizeLimitExceeded : Result.Success,
            page is null ? null
                : isCut || until == staff.Length ? []
                : BitConverter.GetBytes(until)
        );
    }

    /// <summary>What the control of RFC 2696 asks for; null without it.</summary>
    private static (int Size, int From)? PageOf(AsnReader message)
    {
        for (var controls = message.HasData ? message.ReadSequence(Controls) : message; controls.HasData; )
        {
            var control = controls.ReadSequence();
            if (Text(control.ReadOctetString()) == Paged)
            {
                _ = control.PeekTag() == Asn1Tag.Boolean && control.ReadBoolean();
                var value = new AsnReader(control.ReadOctetString(), AsnEncodingRules.BER).ReadSequence();
                return (
                    (int)value.ReadInteger(),
                    value.ReadOctetString() is { Length: sizeof(int) } cookie ? BitConverter.ToInt32(cookie) : 0
                );
            }
        }

        return null;
    }

    /// <param name="next">
    /// The cookie for the next page, empty after the last; null where no pages were asked for.
    /// </param>
    private static void Finish(Stream answer, int id, Operation operation, Result result, byte[]? next) =>
        Write(
            answer,
            id,
            operation,
            body =>
            {
                body.WriteEnumeratedValue(result);
                body.WriteOctetString([]);
                body.WriteOctetString([]);
            },
            next
        );

    private static void Write(Stream answer, int id, Operation operation, Action<AsnWriter> body, byte[]? next = null)
    {
        var message = new AsnWriter(AsnEncodingRules.BER);
        using (message.PushSequence())
        {
            message.WriteInteger(id);
            using (message.PushSequence(new Asn1Tag(TagClass.Application, (int)operation)))
            {
                body(message);
            }

            if (next is not null)
            {
                using var controls = message.PushSequence(Controls);
                using var control = message.PushSequence();
                message.WriteOctetString(Bytes(Paged));
                using var wrapped = message.PushOctetString();
                using var value = message.PushSequence();
                message.WriteInteger(0);
                message.WriteOctetString(next);
            }
        }

        answer.Write(message.Encode());
    }

    /// <summary>The content of the next message.</summary>
    private static async Task<byte[]> Receive(Stream stream, CancellationToken stopping)
    {
        var head = await Read(2);
        var length =
            head[1] < 0x80
                ? head[1]
                : (await Read(head[1] & 0x7F)).Aggregate(0, static (sum, next) => (sum << 8) | next);
        return await Read(Math.Min(length, ushort.MaxValue));

        async Task<byte[]> Read(int count)
        {
            var bytes = new byte[count];
            await stream.ReadExactlyAsync(bytes, stopping);
            return bytes;
        }
    }

    private static string Text(byte[] bytes) => Encoding.UTF8.GetString(bytes);

    private static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);
}
