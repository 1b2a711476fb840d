using System.Runtime.InteropServices;

namespace Platform.Sockets;

/// <summary>
/// Linux's io_uring, reduced to one use: many sends in one system call, none of which waits for room. Numbers and layouts are
/// those of linux/io_uring.h. A ring lives as long as the process, and is used by one thread at a time.
/// </summary>
/// <remarks>
/// The kernel reads and writes the rings only on the calling thread, so the system call is the only memory barrier needed.
/// </remarks>
internal sealed class SendRing
{
    /// <summary>The most sends in one system call. It must be a power of two.</summary>
    public const int Size = 128;

    private const int SetupCall = 425,
        EnterCall = 426;

    /// <summary>IORING_SETUP_SUBMIT_ALL: one bad socket doesn't hold back the others. Kernels before 5.18 refuse it.</summary>
    private const int SubmitAll = 1 << 7;
    private const int GetEvents = 1;
    private const byte SendOperation = 26;
    private const int DontWait = 0x40,
        NoSignal = 0x4000;
    private const int ReadWrite = 3,
        MapShared = 1,
        MapFailed = -1,
        SubmissionsOffset = 0x1000_0000;

    private readonly int _descriptor;
    private readonly Parameters _layout;
    private readonly nint _rings;
    private readonly nint _submissions;
    private int _queued;

    private SendRing(int descriptor, Parameters layout, nint rings, nint submissions) =>
        (_descriptor, _layout, _rings, _submissions) = (descriptor, layout, rings, submissions);

    /// <summary>Returns null if the system has no io_uring or forbids it.</summary>
    public static SendRing? TryOpen()
    {
        var layout = new Parameters(SubmitAll);
        if (
            !OperatingSystem.IsLinux()
            || RuntimeInformation.ProcessArchitecture is not (Architecture.X64 or Architecture.Arm64)
            || (int)Setup(SetupCall, Size, layout.Words) is not (>= 0 and var descriptor)
        )
        {
            return null;
        }

        var ringBytes = Math.Max(
            layout.Order + (Size * sizeof(int)),
            layout.Completions + (layout.CompletionCount * Completion.Bytes)
        );
        var rings = Map(0, ringBytes, ReadWrite, MapShared, descriptor, 0);
        var submissions = Map(0, Size * Submission.Bytes, ReadWrite, MapShared, descriptor, SubmissionsOffset);
        return rings == MapFailed || submissions == MapFailed ? null : new(descriptor, layout, rings, submissions);
    }

    /// <summary>
    /// Queues a send. The socket must stay open and the bytes pinned until <see cref="Submit"/> returns.
    /// </summary>
    public void Queue(int tag, nint socket, nint bytes, int length)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(_queued, Size);
        var entry = _submissions + (_queued * Submission.Bytes);
        Marshal.WriteByte(entry, SendOperation);
        Marshal.WriteInt32(entry, Submission.Socket, (int)socket);
        Marshal.WriteInt64(entry, Submission.Address, bytes);
        Marshal.WriteInt32(entry, Submission.Length, length);
        Marshal.WriteInt32(entry, Submission.Flags, DontWait | NoSignal);
        Marshal.WriteInt64(entry, Submission.Tag, tag);
        var place = (Read(_layout.SubmissionHead) + _queued) & (Size - 1);
        Write(_layout.Order + (place * sizeof(int)), _queued++);
    }

    /// <summary>Sends what is queued, and notes under each tag how many bytes went out. A send that failed has 0.</summary>
    public void Submit(Span<int> sent)
    {
        sent.Clear();
        var first = Read(_layout.SubmissionHead);
        Write(_layout.SubmissionTail, first + _queued);
        _ = Enter(EnterCall, _descriptor, submit: _queued, wait: 0, flags: 0);

        // A kernel that is short of memory takes fewer. The others are withdrawn.
        var taken = Read(_layout.SubmissionHead) - first;
        Write(_layout.SubmissionTail, first + taken);
        _queued = 0;

        var head = Read(_layout.CompletionHead);
        while (Read(_layout.CompletionTail) - head < taken)
        {
            _ = Enter(EnterCall, _descriptor, submit: 0, wait: taken, GetEvents);
        }

        for (var i = 0; i < taken; i++)
        {
            var entry = _layout.Completions + (((head + i) & (_layout.CompletionCount - 1)) * Completion.Bytes);
            sent[Read(entry + Completion.Tag)] = Math.Max(0, Read(entry + Completion.Result));
        }

        Write(_layout.CompletionHead, head + taken);
    }

    private int Read(int offset) => Marshal.ReadInt32(_rings, offset);

    private void Write(int offset, int value) => Marshal.WriteInt32(_rings, offset, value);

    [DllImport("libc", EntryPoint = "syscall")]
    private static extern nint Setup(nint call, nint entries, [In, Out] int[] parameters);

    [DllImport("libc", EntryPoint = "syscall")]
    private static extern nint Enter(
        nint call,
        nint ring,
        nint submit,
        nint wait,
        nint flags,
        nint mask = 0,
        nint maskSize = 0
    );

    [DllImport("libc", EntryPoint = "mmap")]
    private static extern nint Map(nint address, nint length, int protection, int flags, int descriptor, long offset);

    /// <summary>io_uring_params. The kernel fills in where the parts of the rings are.</summary>
    private sealed class Parameters
    {
        public Parameters(int flags) => Words[2] = flags;

        public int[] Words { get; } = new int[30];
        public int CompletionCount => Words[1];
        public int SubmissionHead => Words[10];
        public int SubmissionTail => Words[11];
        public int Order => Words[16];
        public int CompletionHead => Words[20];
        public int CompletionTail => Words[21];
        public int Completions => Words[25];
    }

    /// <summary>Offsets in io_uring_sqe.</summary>
    private static class Submission
    {
        public const int Socket = 4,
            Address = 16,
            Length = 24,
            Flags = 28,
            Tag = 32,
            Bytes = 64;
    }

    /// <summary>Offsets in io_uring_cqe.</summary>
    private static class Completion
    {
        public const int Tag = 0,
            Result = 8,
            Bytes = 16;
    }
}
